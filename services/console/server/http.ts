/**
 * The published port. It serves the web UI, the state and the history to viewers, and accepts commands from the
 * operator.
 *
 * The cheapest checks of a request come first: host name, origin, rate limit, token, and only then the body. A GET
 * never changes anything.
 */

import { join } from 'node:path';
import { pipeline } from 'node:stream';
import express, { type ErrorRequestHandler, type Express, type Request, type RequestHandler } from 'express';
import { rateLimit } from 'express-rate-limit';
import helmet from 'helmet';
import type { WallClock } from '../../../shared/core/wall-clock.ts';
import { type ClusterJournal, formatJournalLines } from '../../../shared/monitor/frames/stored-runs.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { markAuthenticated, openPort, type Port } from '../../common/net/port.ts';
import { packageFolder } from '../../common/package.ts';
import {
  type Access,
  bearerTokenOf,
  isAllowedHost,
  isSameOriginOrNoBrowser,
  mayCommand,
  mayView,
  pathOf,
} from '../access/access.ts';
import { createLocalhostRouter } from '../access/localhost.ts';
import { type CommandRouter, parseCommand } from '../control/commands.ts';
import type { EarlierRuns } from '../runs/stored-runs.ts';

const webUiFolder = join(packageFolder, 'dist/page');

const selfSource = ["'self'"];
const noSource = ["'none'"];

/**
 * The defaults of the Helmet library are not used, because they would redirect plain HTTP to HTTPS and allow inline
 * styles.
 */
const strictHeaders = helmet({
  contentSecurityPolicy: {
    useDefaults: false,
    directives: {
      defaultSrc: selfSource,
      scriptSrc: selfSource,
      styleSrc: selfSource,
      imgSrc: [...selfSource, 'data:'],
      connectSrc: selfSource,
      objectSrc: noSource,
      baseUri: noSource,
      formAction: noSource,
      frameAncestors: selfSource,
    },
  },
  strictTransportSecurity: false,
});

/**
 * The Code view of the web UI runs the user's program in a web worker, which must evaluate text (in WebKit as a
 * blob) and compile WebAssembly. A worker takes its Content Security Policy from the response that delivers its script.
 * So only that response gets the weaker policy, and the page's policy stays strict.
 */
const programWorker = /\/assets\/program-worker-[\w-]+\.js$/;
const programWorkerPolicy = "default-src 'none';script-src 'self' 'unsafe-eval' blob:;connect-src 'self'";

export const securityHeaders: RequestHandler = (request, response, next) =>
  strictHeaders(request, response, (error) => {
    if (programWorker.test(request.path)) response.set('content-security-policy', programWorkerPolicy);
    next(error);
  });

const seconds = 1_000;
/**
 * Wrong tokens are counted per connection address, because a client can forge the forwarding headers. All clients
 * behind one proxy therefore share one limit. That limit does not apply to clients with a valid token.
 */
const validate = { xForwardedForHeader: false, forwardedHeader: false };
const pageLimit = { min: 1, default: 500, max: 1_000 };

/**
 * `updateHistory` adds the events that have arrived since the last tick, so that a client does not take them for later
 * ones.
 */
export function createApp(
  access: Access,
  monitor: Monitor,
  commands: CommandRouter,
  staticFolder: string = webUiFolder,
  updateHistory: () => void = () => undefined,
  readWall: () => WallClock | undefined = () => undefined,
  earlierRuns?: EarlierRuns,
): Express {
  const app = express();
  app.disable('x-powered-by');
  app.use(securityHeaders);
  app.use((request, response, next) =>
    isAllowedHost(access, request.headers) ? next() : fail(response, 403, 'the console does not accept this host name'),
  );

  // The web UI loads its files by relative URL, so its own URL must end in a slash.
  app.use((request, response, next) => {
    if (access.basePath !== '' && request.path === access.basePath)
      return response.redirect(308, `${access.basePath}/`);
    request.url = pathOf(access, request.url);
    next();
  });

  app.use('/api', (_, response, next) => {
    response.set('cache-control', 'no-store');
    next();
  });

  app.use(createLocalhostRouter(access));

  const requireViewer: RequestHandler = (request, response, next) =>
    mayView(access, bearerTokenOf(request.headers)) ? next() : fail(response, 401, 'viewing needs the viewer token');
  app.get('/api/state', requireViewer, (_, response) => {
    response.json(monitor.snapshot.state);
  });
  app.get('/api/history', requireViewer, (request, response) => {
    const since = parseWholeNumber(request.query.since, 0);
    const limit = parseWholeNumber(request.query.limit, pageLimit.default);
    if (since === undefined || limit === undefined || limit < pageLimit.min || limit > pageLimit.max) {
      return fail(
        response,
        400,
        `since must be a whole number, and limit must be between ${pageLimit.min} and ${pageLimit.max}`,
      );
    }
    const from = parseWholeNumber(request.query.from, 0);
    const to = parseWholeNumber(request.query.to, Number.MAX_SAFE_INTEGER);
    if (from === undefined || to === undefined)
      return fail(response, 400, 'from and to must be true times in whole microseconds');
    updateHistory();
    const isAll = request.query.from === undefined && request.query.to === undefined;
    const found = isAll ? monitor.history.after(since, limit) : monitor.history.between(from, to, since, limit);
    // A client that saves a history starts at 0, and gets the run's configuration. A client that polls for new events
    // does not need it again.
    response.json(since === 0 ? { ...found, run: monitor.runInfo, completeUntilUs: monitor.snapshot.atUs } : found);
  });
  const isOperator = (request: Request): boolean => mayCommand(access, bearerTokenOf(request.headers));
  app.get('/api/runs', requireViewer, async (request, response) => {
    response.json((await earlierRuns?.list(isOperator(request))) ?? []);
  });
  const presentRun = (): ClusterJournal => ({
    journal: monitor.journal,
    nodes: monitor.nodes.map(({ id, name, role }) => ({ id, name, role })),
    runtime: monitor.runtime,
    wall: readWall(),
    setup: monitor.snapshot.state.setup,
  });
  app.get('/api/journal', requireViewer, async (request, response) => {
    const { run: id } = request.query;
    const run = id === undefined ? presentRun() : await earlierRuns?.read(String(id), isOperator(request));
    if (run === undefined) return fail(response, 404, 'the console has no such run');
    // Each line waits until the client has taken the one before it. A client that has left needs no answer.
    pipeline(formatJournalLines(run), response.type('application/jsonl'), () => undefined);
  });

  app.post(
    '/api/commands',
    (request, response, next) =>
      isSameOriginOrNoBrowser(access, request.headers)
        ? next()
        : fail(response, 403, 'the console does not accept commands from other websites'),
    // This limit applies only to clients without a valid token.
    rateLimit({
      windowMs: 60 * seconds,
      limit: 20,
      skip: isOperator,
      legacyHeaders: false,
      handler: rejectRateLimited,
      validate,
    }),
    (request, response, next) => {
      if (!isOperator(request))
        return fail(response, 401, 'commands need the operator token, as Authorization: Bearer TOKEN');
      markAuthenticated(request.socket);
      next();
    },
    rateLimit({
      windowMs: 10 * seconds,
      limit: 100,
      standardHeaders: true,
      legacyHeaders: false,
      handler: rejectRateLimited,
      validate,
    }),
    (request, response, next) =>
      request.is('application/json')
        ? next()
        : fail(response, 415, 'commands must be JSON, with Content-Type: application/json'),
    express.json({ limit: 16 * 1024, strict: true }),
    async (request, response) => {
      const parsed = parseCommand(request.body);
      if (!parsed.ok) return fail(response, 400, parsed.error);
      const { understood, outdated, ...result } = await commands.execute(parsed.command);
      response.status(outdated ? 409 : understood ? 200 : 400).json(result);
    },
  );

  app.use(express.static(staticFolder, { index: 'index.html', redirect: false }));
  app.get('/', (_, response) => {
    response.type('html').send(notBuiltHtml);
  });
  app.use((_, response) => fail(response, 404, 'not found'));
  app.use(handleError);
  return app;
}

/**
 * A class of 200 students may open the web UI at once, each browser with several connections, and all from one gateway
 * address.
 */
const maxAnonymousConnections = 1_024;

export const createHttpPort = (app: Express): Port => openPort(app, maxAnonymousConnections);

type Response = Parameters<RequestHandler>[1];

/** Sends an error response. All errors have this shape. */
function fail(response: Response, status: number, error: string): void {
  response.status(status).json({ ok: false, error });
}

const rejectRateLimited: RequestHandler = (_, response) =>
  fail(response, 429, 'too many requests: try again in a minute');

/** Express recognises an error handler by its four parameters. */
const handleError: ErrorRequestHandler = (error: { readonly status?: number }, _request, response, _next) => {
  const status = error.status !== undefined && error.status >= 400 && error.status < 500 ? error.status : 500;
  if (status === 500) fail(response, status, 'internal error in the console');
  else if (status === 413) fail(response, status, 'the request is larger than 16 KiB');
  else fail(response, status, 'the request is malformed');
};

/** Returns `fallback` if the parameter is absent, and `undefined` if it is not a whole number. */
function parseWholeNumber(text: unknown, fallback: number): number | undefined {
  if (text === undefined) return fallback;
  return typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

const notBuiltHtml = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="3">
<title>Lockstep</title>
<h1>Lockstep is running</h1>
<p>The web UI is not built. Type <code>npm run build:page</code> in Lockstep's folder: it builds the web UI, or says why it cannot.</p>
<p>Meanwhile, you can read <a href="/api/state">the state of the cluster</a>.</p>
</html>
`;
