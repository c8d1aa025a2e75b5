// Applies one manifest from the command line, on the client's or the server's side. apply and diff use it.
import { patchLocally } from './local-patch.ts';
import { escapedForHtml } from '../../../api/shared/go/go-values.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { type Applied, applyObject, withLastApplied } from '../apply-object.ts';
import { caught, fail, type KubectlError, statusError } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';
import { type JsonMap, sortedJson, stringAt } from '../values.ts';
import type { Manifest } from './targets.ts';
import type { Writer } from './writer.ts';

export const serverSideFlags = {
  'server-side': { type: 'boolean', help: 'Let the API server merge the manifest and track who owns each field.' },
  'force-conflicts': { type: 'boolean', help: 'With --server-side: take over fields that another manager owns.' },
} as const satisfies Flags;

const CONFLICT_ADVICE = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

/** Returns the default field manager. */
export function applyManager(flags: { readonly 'server-side': boolean; readonly 'force-conflicts': boolean }): string {
  if (flags['force-conflicts'] && !flags['server-side']) fail('--force-conflicts only works with --server-side');
  return flags['server-side'] ? 'kubectl' : 'kubectl-client-side-apply';
}

/** A `preview` prints no warning of the client, and leaves the annotation with the last manifest as it is. */
export function* applyOnClient(
  { ctx, isLocal, query }: Writer,
  target: Manifest,
  purpose: 'apply' | 'preview',
): Task<Exclude<Applied, { change: 'failed' }>> {
  checkName(target);
  const steps = applyObject(
    target,
    isLocal ? undefined : query,
    purpose === 'apply' ? withLastApplied : withAnnotations,
    ctx.release.has('ApplyDryRunMerges') ? patchLocally : undefined,
  );
  let step = steps.next();
  while (step.done !== true) {
    if (typeof step.value === 'string') {
      if (purpose === 'apply') yield* ctx.complain(`${step.value}\n`);
      step = steps.next();
    } else {
      // As text, the body gets the same decoding errors as that of a client outside the simulation.
      const { body } = step.value;
      step = steps.next(yield* ctx.send(body === undefined ? step.value : { ...step.value, body: sortedJson(body) }));
    }
  }
  if (step.value.change === 'failed') throw failureOf(step.value, target);
  return step.value;
}

export function* applyOnServer(writer: Writer, target: Manifest): Task<KubeObject> {
  checkName(target);
  try {
    return yield* writer.patch(target, 'apply', sortedJson(target.manifest));
  } catch (thrown) {
    const error = caught(thrown);
    if (error.status?.reason === 'Conflict') fail(`${error.message}\n${CONFLICT_ADVICE}`);
    throw error;
  }
}

/** Without the empty map, the patch would remove all annotations. */
function withAnnotations(manifest: JsonMap): JsonMap {
  const metadata = manifest['metadata'] as JsonMap;
  return { ...manifest, metadata: { ...metadata, annotations: metadata['annotations'] ?? {} } };
}

function checkName(target: Manifest): void {
  if (target.name !== '') return;
  const generated = stringAt(target.manifest['metadata'], 'generateName');
  fail(
    generated
      ? `from ${generated}: cannot use generate name with apply`
      : `${readingText(target)}resource name may not be empty`,
  );
}

function failureOf(failure: Extract<Applied, { change: 'failed' }>, target: Manifest): KubectlError {
  const file = JSON.stringify(target.source);
  if (failure.doing !== 'applying patch of')
    return statusError(
      failure.status,
      failure.doing === 'creating' ? `error when creating ${file}: ` : readingText(target),
    );
  const patch = escapedForHtml(sortedJson(failure.patch));
  return statusError(
    failure.status,
    `error when applying patch:\n${patch}\nto:\n${described(target)}\nfor: ${file}: error when patching ${file}: `,
  );
}

function readingText(target: Manifest): string {
  return `error when retrieving current configuration of:\n${described(target)}\nfrom server for: ${JSON.stringify(target.source)}: `;
}

function described({ resource: { group, version, plural, kind }, name, namespace = '' }: Manifest): string {
  const types = `Resource: "${group}/${version}, Resource=${plural}", GroupVersionKind: "${group}/${version}, Kind=${kind}"`;
  return `${types}\nName: "${name}", Namespace: "${namespace}"`;
}
