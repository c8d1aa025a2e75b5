// How the four programs of the control plane read their flags and files. A cluster loads this only when one is not as
// installed.
import { BASE_RELEASE, releaseOfVersion } from '../../api/shared/releases/release.ts';
import { type Exit, readFlags } from '../client/settings/read-flags.ts';
import { settingsIn } from '../client/settings/table.ts';
import { apiServerFlags } from './apiserver/flags.ts';
import { readApiServer } from './apiserver/read-api-server.ts';
import { controllerManagerFlags } from './controller-manager/flags.ts';
import { readControllerManager } from './controller-manager/read-controller-manager.ts';
import { etcdFlags } from './etcd/flags.ts';
import { etcdFailed, readEtcd } from './etcd/read-etcd.ts';
import type { StartPlace } from './running/start-types.ts';
import { schedulerFlags } from './scheduler/flags.ts';
import { readScheduler } from './scheduler/read-scheduler.ts';
import { standalone } from './standalone.ts';
import { attempt, commandFailed } from './start.ts';

export const programs = {
  etcd: (place: StartPlace) => attempt(() => readEtcd(place), etcdFailed(place)),
  apiServer: (place: StartPlace) => attempt(() => readApiServer(place), commandFailed(place)),
  controllerManager: (place: StartPlace) => attempt(() => readControllerManager(place), commandFailed(place)),
  scheduler: (place: StartPlace) => attempt(() => readScheduler(place), commandFailed(place)),
  standalone,
  /** What the program prints if its command line alone ends it, as with `--help`. `tag` is that of its image. */
  exitOf(program: string, argv: readonly string[], tag: string): Exit | undefined {
    const table = [etcdFlags, apiServerFlags, controllerManagerFlags, schedulerFlags].find(
      (each) => each.program === program,
    );
    const read =
      table &&
      readFlags(settingsIn(table, releaseOfVersion(tag) ?? BASE_RELEASE), argv, {
        version: program === 'etcd' ? tag.replace(/-\d+$/, '') : tag,
      });
    return read?.type === 'exit' ? read : undefined;
  },
};
