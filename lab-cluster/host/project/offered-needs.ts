// Finds the needs of a project for which the user's running cluster has nothing yet.
import { standInTexts } from '../../api/shared/object/stand-in.ts';
import { isFailure, type KubeApi } from '../../clients/kubectl/kube-api.ts';
import { objectPath, RestMapper } from '../../clients/kubectl/resources.ts';
import { askedController } from '../../manifests/project/needs/ingress-needs.ts';
import { assumptionText, doubtText, needText } from '../../manifests/project/needs/need-text.ts';
import type { Need, OfferedNeed, Use } from '../../manifests/project/needs/need-types.ts';
import { loadTry } from '../../features/try/load-try.ts';
import type { KubeObject } from '../../index.ts';

/**
 * A line for each stand-in that the user has not accepted before. The cluster tells that, so the answer also fits after
 * a rewind.
 */
export async function offeredNeeds(api: KubeApi, needs: readonly Need[]): Promise<readonly OfferedNeed[]> {
  const mapper = new RestMapper(api);
  const isMarked = async (need: Need, { object: { apiVersion, kind, metadata }, edits }: Use): Promise<boolean> => {
    const resource = edits && (await mapper.find(apiVersion, kind));
    const response =
      resource && (await api.request({ method: 'GET', path: objectPath(resource, metadata.namespace, metadata.name) }));
    return (
      response !== undefined &&
      !isFailure(response) &&
      standInTexts(response.body as KubeObject).includes(assumptionText(need))
    );
  };
  const offers: OfferedNeed[] = [];
  for (const need of await loadTry().missingNeeds(api, needs)) {
    if (hasStandIn(need) && !(await Promise.all(need.neededBy.map((use) => isMarked(need, use)))).includes(true))
      offers.push({ kind: need.kind, namespace: need.namespace, name: need.name, ...offerOf(need) });
  }
  return offers;
}

function offerOf(need: Need): Pick<OfferedNeed, 'line' | 'controller'> {
  const { kind, name, standIn, doubt } = need;
  if (kind !== 'IngressClass' || standIn.addOn === undefined)
    return { line: `${needText(need)}${doubt === undefined ? '' : ` (${doubtText(need)})`}` };
  const line = `the ingress controller${name && ` of the class ${name}`} (${standIn.addOn} does its work)`;
  const asked = askedController(need);
  if (asked === undefined) return { line };
  return { line, controller: { name: asked.name, ...(asked.caveat && { caveat: asked.caveat }) } };
}

export function hasStandIn({ kind, neededBy, standIn: { manifests = [], addOn, label } }: Need): boolean {
  return (
    manifests.length > 0 || (addOn ?? label) !== undefined || kind === 'device' || neededBy.some(({ edits }) => edits)
  );
}
