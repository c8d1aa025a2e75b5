// The program in the container of kube-proxy: reads its configuration, writes its log, and starts the proxier.
// Models cmd/kube-proxy/app/server.go.
import { RELEASE } from '../../../api/shared/requests/release.ts';
import type { Transport } from '../../client/client.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import type { ComponentContainer } from '../runtime/component-types.ts';
import { startKubeProxy } from './kube-proxy.ts';
import { settingsOf } from './proxy-mode.ts';

const CONFIGURATION_FILE = '/var/lib/kube-proxy/config.conf';

export function runKubeProxy(sim: Sim, transport: Transport, { readFile, print, ended }: ComponentContainer): void {
  const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(sim.clock.calendar.microTimestamp(sim.clock.nowUs)) ?? [];
  const log = (level: 'I' | 'E', place: string, text: string): void => print(`${level}${month}${day} ${time}       1 ${place}] ${text}`);
  const settings = settingsOf(readFile(CONFIGURATION_FILE) ?? '');
  if (typeof settings === 'string') {
    log('E', 'run.go:72', `"command failed" err=${JSON.stringify(settings)}`);
    return ended(sim.startedBy, 1);
  }
  log('I', 'server.go:219', `"Successfully retrieved NodeIPs" NodeIPs=["${sim.machine.address}"]`);
  log('I', 'server_linux.go:132', `"Using ${settings.mode} Proxier"`);
  log('I', 'server.go:527', `"Version info" version="${RELEASE}"`);
  log('I', 'config.go:200', '"Starting service config controller"');
  log('I', 'config.go:106', '"Starting endpoint slice config controller"');
  startKubeProxy(sim, { nodeName: sim.machine.name, transport, settings });
}
