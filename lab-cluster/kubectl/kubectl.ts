// The program `kubectl` of the user's computer.
import { Promised } from '../sim/task.ts';
import { defineTool, type Tool } from '../unix/tool.ts';
import type { ClusterLink, RequestResult } from './cluster-link.ts';

export function createKubectl(link: ClusterLink): Tool {
  return defineTool({
    names: ['kubectl'],
    folder: '/usr/local/bin',
    *run(process) {
      const [, verb, flag, path] = process.argv;
      if (verb !== 'get' || flag !== '--raw' || path === undefined) {
        yield* process.complain(`error: unknown command "${verb}" for "kubectl"\n`);
        return 1;
      }
      const answer = new Promised<RequestResult>();
      link.send({ method: 'GET', path }, (result) => answer.settle(result));
      const result = yield* answer.wait();
      yield* process.print(typeof result === 'string' ? result : (result.raw?.text ?? JSON.stringify(result.body)));
      return typeof result === 'string' || result.code >= 400 ? 1 : 0;
    },
  });
}
