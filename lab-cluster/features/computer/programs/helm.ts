// The program `helm` of the simulated shell.
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import type { ComputerLink } from '../computer-link.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Process } from '../../../unix/program.ts';

const CHANGING = ['install', 'upgrade', 'rollback', 'uninstall'];

export function createHelm(link: ComputerLink): Tool {
  return defineTool({ names: ['helm'], folder: '/usr/local/bin', run: (process) => runHelm(process, link) });
}

/**
 * A command that fails before its first write is an action too. Its error may quote the values of a chart, so it is
 * left out.
 */
function* runHelm(process: Process, link: ComputerLink): Task<number> {
  const methods = new Set<string>();
  const send: ComputerLink['send'] = (request, done) => {
    if (request.method !== 'GET') methods.add(request.method);
    link.send(request, done);
  };
  const watched = Object.create(link, {
    send: { value: send },
    wrapped: { value: link.wrapped ?? link },
  }) as ComputerLink;
  const code = yield* loadHelm().runHelm(process, watched);
  const [, verb = '', release = ''] = process.argv.filter((word) => word !== '--install');
  if (code === 0 || methods.size > 0 || !CHANGING.includes(verb)) return code;
  const mark = {
    id: `helm.${process.pid}`,
    command: `helm ${verb}`,
    subject: /^\w[\w.-]*$/.test(release) ? release : '',
  };
  link.endAction?.({ mark, error: 'its output in the terminal says why.' });
  return code;
}
