// A server whose answers are scripts of its image. The variable SCRIPT_2181 names the script for port 2181.
import type { Task } from '../../base/sim/sim.ts';
import { errorText } from '../files/error-text.ts';
import type { Connection } from '../network.ts';
import type { Bytes, Process } from '../program.ts';
import { serveConnections } from '../sockets/serve-connections.ts';
import { defineServer } from '../tool.ts';

/** An image copies its file to the name of the real program, so that `ps` and `pkill` find that one. */
export const scriptServer = defineServer({
  names: ['script-server'],
  folder: '/usr/local/bin',
  run(process) {
    const scripts = new Map(
      [...process.environment].flatMap(([name, path]) =>
        /^SCRIPT_\d+$/.test(name) ? [[Number(name.slice(7)), path] as const] : [],
      ),
    );
    const serve = (worker: Process, connection: Connection): Task<void> => {
      const port = Number(connection.local.replace(/^.*:/, ''));
      return answer(worker, connection, scripts.get(port) ?? '');
    };
    return serveConnections(process, { ports: [...scripts.keys()], serve, exitCode: 143 });
  },
});

/** The script reads from the connection and writes to it. Its errors go to the log of the container. */
function* answer(worker: Process, connection: Connection, script: Bytes): Task<void> {
  const errors = worker.descriptors.get(2) ?? connection;
  const started = worker.start([script], {
    descriptors: new Map([
      [0, connection],
      [1, connection],
      [2, errors],
    ]),
  });
  if (started.ok) yield* started.value.wait();
  else yield* worker.complain(`${script}: ${errorText(started.error)}\n`);
}
