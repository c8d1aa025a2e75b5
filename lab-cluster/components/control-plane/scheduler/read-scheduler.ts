// Reads the flags and files of kube-scheduler. Models cmd/kube-scheduler/app/options.
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { readConfiguration } from '../../scheduler/configuration/read-configuration.ts';
import { checkElection, clientOf, delegatingSocket } from '../client-settings.ts';
import type { SchedulerStart, StartPlace } from '../running/start-types.ts';
import { checkCommonFlags } from '../serving.ts';
import { begin, fail, fileOf, notSimulatedOf } from '../start.ts';
import { schedulerFlags } from './flags.ts';

interface Connection {
  readonly clientConnection?: { readonly kubeconfig?: string } | null;
  readonly extenders?: readonly unknown[] | null;
}

const OWN = 'scheduler.conf';

export function readScheduler(place: StartPlace): SchedulerStart {
  const start = begin(schedulerFlags, place);
  checkCommonFlags(start);
  const port = start.flags.number('secure-port') ?? 0;
  if (port < 0 || port > 65_535)
    fail(`--secure-port ${port} must be between 0 and 65535, inclusive. 0 for turning off secure port`);
  const configuration = fileOf(start, 'config')?.text();
  const settings = configuration === undefined ? undefined : readConfiguration(configuration, start.release);
  if (typeof settings === 'string') fail(settings);
  const document = readYaml(configuration ?? '{}');
  const { clientConnection, extenders } = (document.ok ? document.value : {}) as Connection;
  if ((extenders?.length ?? 0) > 0) start.notes.push('extenders in --config');
  // With a file, the scheduler ignores --kubeconfig.
  const path = configuration === undefined ? start.flags.text('kubeconfig') : clientConnection?.kubeconfig;
  const client = clientOf(start, path ?? '', OWN);
  checkElection(start);
  return {
    client,
    configuration,
    sockets: [delegatingSocket(start, 10_259, OWN)],
    notSimulated: notSimulatedOf(start),
  };
}
