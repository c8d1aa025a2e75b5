// whereis: prints the programs and the entries of /etc that have a name.
import { toBytes } from '../../../../unix/bytes.ts';
import { nodeTool } from '../node-tool.ts';

/** On Debian, /bin and /sbin are links into /usr. */
const FOLDERS = ['/usr/bin', '/usr/sbin', '/usr/lib', '/etc', '/usr/local/bin', '/usr/local/sbin', '/opt/cni/bin'];

export const whereis = nodeTool({
  options: 'b',
  run(call) {
    if (call.operands.length === 0)
      return call.fail("whereis: not enough arguments\nTry 'whereis --help' for more information.");
    const lines = call.operands.map((written) => {
      const name = written.replace(/^.*\//, '');
      const paths = FOLDERS.map((folder) => `${folder}/${name}`).filter(
        (path) => call.process.files.facts(toBytes(path)).ok,
      );
      return [`${name}:`, ...paths].join(' ');
    });
    return call.print(lines);
  },
});
