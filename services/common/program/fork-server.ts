/**
 * Starts a Python program by forking an interpreter that is already running, because Python needs longer to start than
 * a node needs for a whole run. The server runs none of the user's code, so a fork inherits no variable of an earlier
 * node. A fork does not explain its failures: the caller must repeat a failed run with ordinary starts.
 */
import { basename } from 'node:path';
import { hasSignals } from '../platform.ts';
import type { SpawnPlan } from './command.ts';

/** On this signal, the server kills its fork, prints `restartAnswer`, and forks again. */
export const restartSignal = 'SIGUSR1';
export const restartAnswer = '{"step":"restart"}';

/**
 * The server has one fork at a time, which uses the server's pipes. If the fork exits, so does the server. The audit
 * hook ends a fork before it writes a file, starts a process or has another effect that the repeated run could notice.
 */
const serverScript = `
import _signal, os, sys
import __future__, _json  # for the library
from _frozen_importlib_external import SourceFileLoader

del sys.argv[0]
path = os.path.abspath(sys.argv[0])
if sys.path[0] == "":
    sys.path[0] = os.path.dirname(os.path.realpath(path))
with open(path, "rb") as file:
    code = compile(file.read(), path, "exec")
server, main = sys.modules["__main__"], type(sys)("__main__")
main.__file__, main.__builtins__ = path, __builtins__
sys.modules["__main__"] = main
sys.dont_write_bytecode = True

# Each fork runs the library afresh, but need not compile it again.
library, get_code = os.path.join(sys.path[0], "lockstep.py"), SourceFileLoader.get_code
if os.path.isfile(library):
    compiled = SourceFileLoader("lockstep", library).get_code("lockstep")
    SourceFileLoader.get_code = lambda loader, name: compiled if loader.path == library else get_code(loader, name)

HARMLESS = ("object.", "sys.", "builtins.", "import", "exec", "compile", "marshal.", "code.", "function.", "os.listdir")

def audit(event, arguments):
    if not (event.startswith(HARMLESS) or event == "open" and not arguments[2] & (os.O_WRONLY | os.O_RDWR | os.O_CREAT)):
        os._exit(1)

signals = {_signal.${restartSignal}, _signal.SIGCHLD}
_signal.signal(_signal.SIGCHLD, lambda *_: None)
mask = _signal.pthread_sigmask(_signal.SIG_BLOCK, signals)
while fork := os.fork():
    while _signal.sigwait(signals) == _signal.SIGCHLD:
        if os.waitpid(fork, os.WNOHANG)[0]:
            os._exit(1)
    os.kill(fork, _signal.SIGKILL)
    os.waitpid(fork, 0)
    os.write(1, b'\\n${restartAnswer}\\n')
_signal.signal(_signal.SIGCHLD, _signal.SIG_DFL)
_signal.pthread_sigmask(_signal.SIG_SETMASK, mask)
sys.addaudithook(audit)
exec(code, vars(main))
`;

/** Returns `undefined` unless the system can fork, and the command has the form `python3 FILE.py ...`. */
export function planForkServer(plan: SpawnPlan): SpawnPlan | undefined {
  const isPython = !plan.shell && /^python[\d.]*$/.test(basename(plan.file)) && /^[^-].*\.py$/.test(plan.args[0] ?? '');
  return hasSignals && isPython ? { ...plan, args: ['-c', serverScript, ...plan.args] } : undefined;
}
