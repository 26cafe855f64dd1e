# One image for every container that we build: node, console, key and the command line differ only in their command.
# It uses no BuildKit feature (`# syntax=`, `COPY --chmod`, `RUN --mount`): Compose falls back to the classic builder if buildx is missing.
ARG NODE_IMAGE=node:24.18.1-trixie-slim

FROM ${NODE_IMAGE} AS base
WORKDIR /app
COPY package.json package-lock.json ./

FROM base AS deps
RUN npm ci --omit=dev --ignore-scripts --no-audit --no-fund && npm cache clean --force --loglevel error && chmod -R a+rX .

# Builds the web UI; the build tools stay in this stage. A checkout may be readable by its owner alone (umask 077), so this stage also
# makes the sources readable for the user `node`. The last stage copies only from other stages, which keeps these modes.
FROM base AS sources
RUN npm ci --ignore-scripts --no-audit --no-fund && npm cache clean --force --loglevel error
COPY tsconfig.json ./
COPY shared ./shared
COPY services ./services
RUN npm run build:page
COPY grafana ./grafana
RUN chmod -R a+rX shared services grafana dist

FROM ${NODE_IMAGE} AS runtime
# Debian packages for users' own programs, such as python3 (docs/deploy/own-program.md). The default image has none.
ARG PACKAGES=""
RUN test -z "$PACKAGES" || (apt-get update && apt-get install --yes --no-install-recommends $PACKAGES && rm -rf /var/lib/apt/lists/*)
# Removes the package managers. The directories belong to the user `node`, so that new volumes mounted there do too.
RUN rm -rf /usr/local/lib/node_modules /usr/local/bin/npm /usr/local/bin/npx /usr/local/bin/corepack /usr/local/bin/yarn* /opt/yarn* \
 && install -d -o node -g node -m 0700 /run/lockstep /var/lib/lockstep \
 && install -d -o node -g node -m 0755 /etc/lockstep /app/compiled
WORKDIR /app
ENV NODE_ENV=production NODE_OPTIONS="--max-old-space-size=128 --max-semi-space-size=4 --disable-proto=delete" NODE_COMPILE_CACHE=/app/compiled
# Nodes redial peers by name until they answer. The name of a stopped container is forwarded to the host's DNS servers, which may not
# respond. That takes ten seconds by default, and four such lookups would block all threads, so no running peer could be resolved.
ENV RES_OPTIONS="timeout:1 attempts:1" UV_THREADPOOL_SIZE=32
COPY --from=deps /app ./
COPY --from=sources /app/shared ./shared
COPY --from=sources /app/services ./services
COPY --from=sources /app/grafana ./grafana
COPY --from=sources /app/dist/page ./dist/page
ARG VERSION=dev
LABEL org.opencontainers.image.title="Lockstep" \
      org.opencontainers.image.description="A lab for clock synchronisation, leader election and mutual exclusion, on a real cluster and in a simulator" \
      org.opencontainers.image.licenses="MIT" \
      org.opencontainers.image.version="${VERSION}"
USER node
# Fills the compile cache, because compiling is half of the start-up time of eleven programs. Each runs until it exits for lack of settings (78).
RUN for program in node console; do node services/$program/main.ts 2>/dev/null; test $? = 78 || exit 1; done
EXPOSE 4100
CMD ["node", "services/node/main.ts"]
