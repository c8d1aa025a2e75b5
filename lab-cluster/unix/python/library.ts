// The modules that the interpreter has: those that are built in, and those of the folder library/.
import type { Task } from '../../base/sim/sim.ts';
import { NotSimulated, PyError, raise } from './errors.ts';
import { pythonSources } from './generated/library.ts';
import type { Library, RunModule } from './imports.ts';
import type { Interpreter } from './interpreter.ts';
import { collectionsModule } from './modules/collections.ts';
import { base64Module, jsonModule, mathModule, randomModule } from './modules/data.ts';
import { osModule, osPathModule } from './modules/os.ts';
import { digestModule, patternModule } from './modules/patterns.ts';
import { requestModule, socketModule } from './modules/socket.ts';
import { processModule, signalModule, sysModule, threadModule, timeModule } from './modules/system.ts';
import { defineModule } from './native.ts';
import { Instance, type Module, plain, Tuple } from './values.ts';

interface LibraryOptions {
  readonly argv: readonly string[];
  readonly folder: string;
  readonly runModule: RunModule;
  /** Prints an exception with its traceback. */
  readonly report: (error: PyError) => Task<void>;
}

export function library({ argv, folder, runModule, report }: LibraryOptions): Library {
  return {
    built: {
      _collections: collectionsModule,
      _digest: digestModule,
      _missing: (run) =>
        defineModule(run, '_missing', {
          missing({ given: [what] }) {
            throw new NotSimulated(plain(what));
          },
          freeze({ given: [object, fields] }) {
            if (object instanceof Instance && fields instanceof Tuple) object.frozenFields = fields;
            return null;
          },
        }),
      _process: processModule,
      _re: patternModule,
      _request: requestModule,
      _thread: (run) => threadModule(run, report),
      _traceback: (run) => tracebackModule(run, report),
      base64: base64Module,
      json: jsonModule,
      math: mathModule,
      os: osModule,
      'os.path': osPathModule,
      random: randomModule,
      signal: signalModule,
      socket: socketModule,
      sys: (run) => sysModule(run, argv),
      time: timeModule,
    },
    written: pythonSources,
    runModule,
    folder,
  };
}

function tracebackModule(run: Interpreter, report: LibraryOptions['report']): Module {
  const print = function* (value: unknown): Task<null> {
    if (!(value instanceof Instance)) return raise('TypeError', 'an exception is expected');
    const error = new PyError(value);
    error.continueTraceback();
    yield* report(error);
    return null;
  };
  return defineModule(run, '_traceback', {
    print_exc: () => print(run.latestHandled()),
    print_exception: ({ given }) => print(given.find((value) => value instanceof Instance)),
  });
}
