// The programs `etcdctl` and `etcdutl` of the simulated shell. Here 127.0.0.1:2379 leads to the first member, without
// certificates.
import { etcdVersionOf } from '../../../api/shared/releases/release.ts';
import { loadEtcdApi } from '../../../components/etcd-api/load-etcd-api.ts';
import { memberName } from '../../../cluster/wiring/machines.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import { type ComputerLink, releaseOfComputer } from '../computer-link.ts';

export function createEtcdTools(link: ComputerLink): readonly Tool[] {
  const localMember = (): string => link.cluster.parts.machines.etcd.map(memberName)[0] ?? '';
  const version = (): string => etcdVersionOf(releaseOfComputer(link));
  return [
    defineTool({
      names: ['etcdctl'],
      folder: '/usr/local/bin',
      run: (process) => loadEtcdApi().runEtcdctl(process, { open: link.etcd, localMember, version: version() }),
    }),
    defineTool({
      names: ['etcdutl'],
      folder: '/usr/local/bin',
      run: (process) => loadEtcdApi().runEtcdutl(process, version()),
    }),
  ];
}
