// Why has a web server no start page? A volume is mounted over the folder in which it looks.
import { listed, upperFirst } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { filesOf, mountAt, mountsOf, sourceName } from '../../../manifests/application/hazards/reading/mounts.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { context, citePod } from './citations.ts';
import type { FailedCall } from './failed-call.ts';
import type { FaultOf, Reason } from './reason.ts';

/** Undefined for other pages, whose absence only shows a wrong URL. */
export function hiddenPage(call: FailedCall, { file, path, reason }: FaultOf<'file'>): Reason | undefined {
  const { receiver, around } = call;
  const workload = receiver && workloadOf(receiver);
  const isStartPage = path === '/' || path === '/index.html';
  if (receiver === undefined || workload === undefined || !isStartPage || reason === 'unreadable') return undefined;
  const mounts = workload.containers
    .filter(({ role }) => role === 'main')
    .flatMap((placed) => mountsOf(placed, workload));
  const mount = mountAt(file, mounts);
  if (mount === undefined) return undefined;
  const page = file.slice(mount.at.length + 1);
  const files = mount.hasSubPath ? undefined : filesOf(mount, workload, around);
  // The kubelet has not written the new key yet.
  if (files?.has(page) === true) return undefined;
  const volume = sourceName(mount);
  const content = files === undefined ? `no ${page || 'such file'}` : listed([...files.keys()]) || 'none';
  return {
    // A program or a user may still fill a disk.
    type: mount.isProjected ? 'mount-hides-page' : 'empty-volume',
    station: 'server',
    blames: 'application',
    object: receiver,
    label: 'mount hides the page',
    detail: page ? `${volume} at ${mount.at} has no ${page}` : `${volume} makes ${mount.at} a folder`,
    because: page
      ? say`the mount of ${volume} ${strong('hides')} the image\u2019s ${mount.at}, and has no ${strong(page)}`
      : say`the mount of ${volume} puts ${strong('a folder')} in place of ${mount.at}`,
    fields: [
      citePod(call, receiver, [...mount.path, 'mountPath'], mount.at),
      context(upperFirst(volume), 'files', content),
    ],
    advice: safe(
      mount.isProjected
        ? `Mount single files with subPath${page && `, or add the key ${page}`}`
        : 'Put the page into the volume',
    ),
  };
}
