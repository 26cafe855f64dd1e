# One image for every container of a cluster: node, console, key and the command line differ only in their command.
# It uses no BuildKit feature (`# syntax=`, `COPY --chmod`, `RUN --mount`): Compose falls back to the classic builder if buildx is missing.
ARG NODE_IMAGE=node:26.15.1-trixie-slim
# `grade` replaces this with Python's image, or with that of `--image`. The classic builder downloads the base of every stage.
ARG GRADER_IMAGE=${NODE_IMAGE}

# The build tools stay in this stage and the next two. BuildKit runs those two side by side.
FROM ${NODE_IMAGE} AS tools
WORKDIR /app
COPY package.json package-lock.json ./
COPY services/installer ./services/installer
COPY services/common/held-files.ts services/common/block-thread.ts ./services/common/
# This step fails if a download is missing, so that Docker does not keep an incomplete layer.
RUN npm_config_update_notifier=false node services/installer/install.cjs --build-only && rm -rf /root/.npm
COPY tsconfig.json LICENSE ./
COPY shared ./shared
COPY services ./services
COPY tools/build ./tools/build

# A checkout may be readable by its owner alone (umask 077). So each stage that copies from it makes the files readable for the user `node`.
FROM tools AS page
COPY docs ./docs
RUN node --run build:page && find dist ! -perm -044 -exec chmod a+rX {} +

FROM tools AS programs
RUN node tools/build/programs.ts
COPY grafana ./grafana
RUN node tools/build/prometheus-config.ts grafana/prometheus && chmod -R a+rX grafana

# `grade` builds this stage, and starts one container for each program. The checker is in root's folder, which no program can open.
FROM ${GRADER_IMAGE} AS grader
USER root
ARG LANGUAGES=""
RUN test -z "$LANGUAGES" || (apt-get update && apt-get install --yes --no-install-recommends $LANGUAGES && rm -rf /var/lib/apt/lists/*)
# Python's images have no compiled standard library, so each node would compile the modules that it imports.
RUN ! command -v python3 || python3 -c "import compileall, sysconfig; compileall.compile_dir(sysconfig.get_path('stdlib'), quiet=2)"
RUN find / -xdev -type f -perm /6000 -exec chmod a-s {} + && chmod 700 /root
# Node needs libatomic, which slim images lack.
COPY --from=tools /usr/local/bin/node /usr/local/bin/node
COPY --from=tools /usr/lib/*/libatomic.so.1.* /usr/local/lib/
COPY services/grader/grade/container/py.sh /usr/local/bin/py
RUN ldconfig && chmod 755 /usr/local/bin/py
WORKDIR /root/lockstep
COPY package.json ./
COPY --from=programs /app/dist ./dist
ENV LANG=C.UTF-8
ENTRYPOINT ["/usr/local/bin/node", "dist/program/services/grader/grade/container/main.js"]

FROM ${NODE_IMAGE} AS runtime
# Debian packages for users' own programs, such as python3 (docs/deploy/own-program.md). The default image has none.
ARG PACKAGES=""
RUN test -z "$PACKAGES" || (apt-get update && apt-get install --yes --no-install-recommends $PACKAGES && rm -rf /var/lib/apt/lists/*)
# Removes the package managers, and the setuid and setgid bits, so that no program can gain privileges even without `no-new-privileges`.
# The directories belong to the user `node`, so that new volumes mounted there do too.
RUN rm -rf /usr/local/lib/node_modules /usr/local/bin/npm /usr/local/bin/npx /usr/local/bin/corepack /usr/local/bin/yarn* /opt/yarn* \
 && find / -xdev -type f -perm /6000 -exec chmod a-s {} + \
 && install -d -o node -g node -m 0700 /run/lockstep /var/lib/lockstep \
 && install -d -o node -g node -m 0755 /etc/lockstep /app/compiled
WORKDIR /app
ENV NODE_ENV=production NODE_OPTIONS="--max-old-space-size=128 --max-semi-space-size=4 --disable-proto=delete" NODE_COMPILE_CACHE=/app/compiled
# Nodes redial peers by name until they answer. The name of a stopped container is forwarded to the host's DNS servers, which may not
# respond. That takes ten seconds by default, and four such lookups would block all threads, so no running peer could be resolved.
ENV RES_OPTIONS="timeout:1 attempts:1" UV_THREADPOOL_SIZE=32
COPY LICENSE package.json ./
COPY shared ./shared
COPY services ./services
# Compose files and manifests start a program by the name of its source, so that name becomes a link to the bundle.
# `chmod` would copy each file that it touches into this layer, so it gets only those that need it.
RUN for program in node/main node/key node/targets console/main lab/main; do ln -sf /app/dist/program/services/$program.js services/$program.ts; done \
 && find . \( -type f ! -perm -044 -o -type d ! -perm -055 \) -exec chmod a+rX {} +
COPY --from=programs /app/grafana ./grafana
COPY --from=programs /app/dist ./dist
USER node
# Fills the compile cache. Each program runs until it exits for lack of settings (78).
RUN for program in node console; do node services/$program/main.ts 2>/dev/null; test $? = 78 || exit 1; done
COPY --from=page /app/dist ./dist
ARG VERSION=dev
LABEL org.opencontainers.image.title="Lockstep" \
      org.opencontainers.image.description="A lab for clock synchronisation, leader election and mutual exclusion, on a real cluster and in a simulator" \
      org.opencontainers.image.licenses="MIT" \
      org.opencontainers.image.version="${VERSION}"
EXPOSE 4100
CMD ["node", "services/node/main.ts"]
