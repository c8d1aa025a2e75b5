// systemctl: shows, stops and starts the kubelet of a node.
import { toBytes, toText } from '../../../unix/bytes.ts';
import { controlService, isActive, KUBELET_PID, type Service, servicesOf } from '../journal.ts';
import type { CommandHost, NodeCommand } from './command.ts';
import { journalLine } from './journalctl.ts';
import { humanAge } from './table.ts';

const SHOWN_LINES = 10;
const CHANGE_MS = 100;
const CHANGES = ['start', 'stop', 'restart'] as const;

export const systemctl: NodeCommand = (host) =>
  function* run(process) {
    const words = process.argv
      .slice(1)
      .map(toText)
      .filter((word) => !word.startsWith('-'));
    const [action = 'status', name = ''] = words;
    const unit = name.replace(/\.service$/, '');
    if (action === 'daemon-reload') return 0;
    const service = servicesOf(host.sim.machine).get(unit);
    if (service === undefined) {
      yield* process.complain(
        toBytes(
          unit === 'containerd' ? 'systemctl: kubelab simulates only kubelet.service\n' : `Unit ${unit}.service could not be found.\n`,
        ),
      );
      return 4;
    }
    const change = CHANGES.find((each) => each === action);
    if (change !== undefined) {
      // The user's session passes through the kubelet, and must be open before the kubelet ends.
      yield* process.sleep(CHANGE_MS);
      if (change === 'restart' || isActive(service) === (change === 'stop'))
        controlService(service, change, host.client ?? { span: 0, background: false });
      return 0;
    }
    if (action === 'is-active') {
      yield* process.print(isActive(service) ? 'active\n' : 'inactive\n');
      return isActive(service) ? 0 : 3;
    }
    if (action !== 'status') {
      yield* process.complain(toBytes(`systemctl: kubelab does not simulate \`systemctl ${action}\`\n`));
      return 1;
    }
    yield* process.print(toBytes(statusText(host, unit, service)));
    return isActive(service) ? 0 : 3;
  };

function statusText(host: CommandHost, unit: string, service: Service): string {
  const { clock } = host.sim;
  const active = isActive(service);
  const since = new Date(clock.calendar.dateUs(service.startedAtUs) / 1000);
  const [weekday] = since.toUTCString().split(',');
  const time = `${weekday} ${since.toISOString().slice(0, 19).replace('T', ' ')} UTC; ${humanAge(clock.nowUs - service.startedAtUs)} ago`;
  const lines = [
    `${active ? '●' : '○'} ${unit}.service - kubelet: The Kubernetes Node Agent`,
    `     Loaded: loaded (/usr/lib/systemd/system/${unit}.service; enabled; preset: enabled)`,
    '    Drop-In: /usr/lib/systemd/system/kubelet.service.d',
    '             └─10-kubeadm.conf',
    active ? `     Active: active (running) since ${time}` : '     Active: inactive (dead)',
    '       Docs: https://kubernetes.io/docs/',
    ...(active ? [`   Main PID: ${KUBELET_PID} (${unit})`] : []),
    '',
  ];
  return `${lines.join('\n')}\n${service.entries
    .slice(-SHOWN_LINES)
    .map((entry) => journalLine(host, unit, entry))
    .join('')}`;
}
