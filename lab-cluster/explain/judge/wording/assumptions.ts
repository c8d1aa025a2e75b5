// The words for the assumptions that only the running cluster shows.
import { DESCRIBE_IMAGE } from '../../../manifests/application/assumptions/known-image.ts';
import { defineAssumptions } from '../../../manifests/application/assumptions/wording/define.ts';
import { type Diagnosed, wordsOf } from '../diagnosis.ts';
import { inNamespace, quoted } from '../words.ts';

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
