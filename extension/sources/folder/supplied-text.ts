// Says what an Apply has added to the cluster besides the user's objects. Pure.
import { listed } from '../../../lab-cluster/base/text/phrases.ts';
import type { OfferedNeed } from '../../../lab-cluster/manifests/project/needs/need-types.ts';

/** The output channel has all of them. */
const MAX_LISTED = 4;

export function suppliedSentences(supplied: readonly OfferedNeed[]): readonly string[] {
  const standIns = supplied.filter(({ controller }) => controller === undefined);
  const caveats = new Map(
    supplied.flatMap(({ controller }) => (controller ? [[controller.name, controller.caveat]] : [])),
  );
  return [
    ...[...caveats].map(
      ([name, caveat]) => `Installed ${name}, because an Ingress needs a controller.${caveat ? ` ${caveat}.` : ''}`,
    ),
    ...(standIns.length > 0 ? [`kubelab simulates (≈) what a real cluster must provide: ${needList(standIns)}.`] : []),
  ];
}

export function needList(needs: readonly OfferedNeed[]): string {
  const lines = needs.map(({ line }) => line);
  return listed(lines, MAX_LISTED);
}
