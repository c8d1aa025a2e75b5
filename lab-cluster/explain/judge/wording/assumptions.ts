// The words for the assumptions that only the running cluster shows.
import { listed } from '../../../base/text/phrases.ts';
import { harmful } from '../../../base/text/repair-harm.ts';
import { DESCRIBE_IMAGE } from '../../../manifests/application/assumptions/known-image.ts';
import { defineAssumptions } from '../../../manifests/application/assumptions/wording/define.ts';
import { type Demand, demandText } from '../../../manifests/application/assumptions/wording/programs.ts';
import { type Diagnosed, wordsOf } from '../diagnosis.ts';
import { inNamespace, quoted } from '../words.ts';

const TRY_IT = 'Try these settings with the real image';

type Names = readonly string[];
type OfImage<Evidence> = Evidence & { readonly image: string | undefined };

export const runAssumptions = defineAssumptions({
  endedOnce: ({ container }: { container: string }) => ({
    text: `container ${container} has ended once, and has not yet run longer than before`,
    next: 'Let more time pass to see whether it ends again',
  }),
  notRun: (cronJob: { name: string; namespace?: string }) => ({
    text: 'no run of it has finished yet',
    summary: 'A CronJob was not run',
    next: `Run it now: kubectl create job ${cronJob.name}-test --from=cronjob/${cronJob.name}${inNamespace(cronJob)}`,
  }),
  forgottenRuns: (cronJob: { name: string; namespace?: string }) => ({
    text: 'its finished pods have been deleted, so kubelab no longer knows whether it ran all of their code',
    summary: 'The finished pods of a CronJob have been deleted',
    next: `Run it again: kubectl create job ${cronJob.name}-test --from=cronjob/${cronJob.name}${inNamespace(cronJob)}`,
  }),
  lostRecords: ({ container }: { container: string }) => ({
    text: `container ${container} has ended, and kubelab no longer knows whether it ran all of its code`,
    next: 'Run it again in a new pod',
  }),
  versionSkew: ({ kubelet, server }: { kubelet: string; server: string }) => ({
    text: `a kubelet of ${kubelet} works with an API server of ${server}, although the version skew policy forbids that`,
    next: 'Upgrade the control plane first',
  }),
  componentSettings: ({ program, names }: { program: string; names: readonly string[] }) => ({
    text: `${program} has settings that kubelab does not simulate: ${names.join(', ')}`,
  }),
  otherTag: ({ image }: { image: string | undefined }) => ({
    text: `kubelab knows only other tags of ${image}, and assumes that this one behaves like them`,
    next: DESCRIBE_IMAGE,
  }),
  guessedPorts: ({ image, ports }: OfImage<{ ports: readonly number[] }>) => ({
    text: `kubelab can't tell where ${image} answers probes, and assumes that it listens on port ${ports.join(' and port ')}`,
    next: "Compare that port with the program's settings",
  }),
  unreadSettings({
    image,
    ...unread
  }: OfImage<Partial<Record<'options' | 'files' | 'directives' | 'variables', Names>>>) {
    const ignored = [
      ...named('option', unread.options),
      ...(unread.files ?? []).map((folder) => `the configuration in ${folder}`),
      ...named('directive', unread.directives),
      ...named('variable', unread.variables),
    ];
    return {
      text: `the simulated ${image} ignores ${listed(ignored)}, and kubelab assumes that the real program works with these settings`,
      next: TRY_IT,
    };
  },
  untestedDemands: ({ image, demands }: OfImage<{ demands: readonly Demand[] }>) => ({
    text: `kubelab assumes that the real program of ${image} ${listed(demands.map(demandText))}`,
    next: TRY_IT,
  }),
  unsimulatedData: ({ image, folder }: OfImage<{ folder: string }>) => ({
    text: `kubelab does not simulate the data of ${image}, and assumes that it may be lost with the pod, because no claim holds it`,
    next: harmful('deletes-data', `To keep future data, mount a PersistentVolumeClaim at ${folder}`).text,
  }),
  imageVolume: ({ image, volume }: OfImage<{ volume: string }>) => ({
    text: `kubelab does not know the files of ${image} in volume ${volume}, and assumes that it can be pulled and has those that the pod names`,
    next: DESCRIBE_IMAGE,
  }),
  madeUpVariable: ({ key, file, variable }: Record<'key' | 'file' | 'variable', string>) => ({
    text: `kubelab has made up a value for ${variable}, and assumes that the real pod writes ${key} to ${file}`,
    next: DESCRIBE_IMAGE,
  }),
  /** A stand-in is stored with its description. */
  annotated: ({ annotation }: { annotation: string }) => ({ text: annotation }),
  formerStandIn: ({ kind, name }: { kind: string; name: string }) => ({
    text: `a container was started with kubelab's stand-in for ${kind} ${name}, so it may still use the made-up values`,
    next: `Restart it with your own ${kind}`,
  }),
  specialNodes: ({ key }: { key: string }) => ({ text: `kubelab assumes that the cluster has nodes with ${key}` }),
  madeUpAnswer: ({ service }: { service: string }) => ({
    text: `kubelab doesn't run the program behind Service ${service}, and has made up its answers`,
    next: DESCRIBE_IMAGE,
  }),
  hitLimit: ({ container, line }: { container: string; line: string }) => ({
    text: `container ${container} hit a limit of the simulation: ${quoted(line)}`,
  }),
});

export function gapText(finding: Diagnosed): string {
  const { brief, because } = wordsOf(finding);
  return brief?.limit ?? because;
}

export function despiteText(risk: Diagnosed): string {
  return `kubelab assumes that it works, although ${wordsOf(risk).because}`;
}

function named(noun: string, names: Names = []): Names {
  return names.length === 0 ? [] : [`the ${noun}${names.length === 1 ? '' : 's'} ${listed(names)}`];
}
