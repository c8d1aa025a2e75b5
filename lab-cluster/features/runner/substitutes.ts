// Replaces what the simulation cannot run or observe by something that does the same at a first start.
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { SUBSTITUTE } from '../../api/shared/object/stand-in.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { applyEdit } from '../../manifests/application/apply-edit.ts';
import { isNamed, itemsAt } from '../../manifests/project/release.ts';

const DEPLOYMENT = { apiVersion: 'apps/v1', kind: 'Deployment' };

/** An Argo Rollout gets a Deployment, and a Service only IPv4. */
export function withSubstitutes(manifests: readonly unknown[]): readonly unknown[] {
  return manifests.flatMap((manifest): readonly unknown[] => {
    if (!isNamed(manifest)) return [manifest];
    const spec = (valueAt(manifest, ['spec']) ?? {}) as Readonly<Record<string, object | undefined>>;
    const { replicas, selector, template, scaleTargetRef } = spec;
    if (valueAt(scaleTargetRef, ['kind']) === 'Rollout')
      return [{ ...manifest, spec: { ...spec, scaleTargetRef: { ...scaleTargetRef, ...DEPLOYMENT } } }];
    if (manifest.kind !== 'Rollout' || template === undefined) return [withOnlyIpv4(manifest)];
    const metadata = assuming(manifest, 'kubelab runs the Rollout as a Deployment, without its strategy');
    return [
      manifest,
      { ...DEPLOYMENT, metadata, spec: { ...(replicas !== undefined && { replicas }), selector, template } },
    ];
  });
}

export function withOnlyIpv4(manifest: KubeObject): KubeObject {
  const { ipFamilies, ipFamilyPolicy, ...spec } = (valueAt(manifest, ['spec']) ?? {}) as Readonly<
    Record<string, unknown>
  >;
  if (manifest.kind !== 'Service' || !/IPv6|Require/.test(JSON.stringify([ipFamilies, ipFamilyPolicy])))
    return manifest;
  const metadata = assuming(manifest, 'kubelab has only IPv4, and assumes that your cluster has IPv6');
  return { ...manifest, metadata, spec } as KubeObject;
}

/**
 * The server of a webhook is mostly a placeholder. Jobs can still write a certificate into a configuration without
 * rules.
 */
export function withoutWebhookRules(manifest: KubeObject): KubeObject {
  if (!manifest.kind.endsWith('WebhookConfiguration')) return manifest;
  const webhooks = itemsAt(manifest, ['webhooks']).map((hook) => ({ ...(hook as object), rules: [] }));
  return { ...manifest, metadata: assuming(manifest, 'kubelab does not call its webhooks'), webhooks } as KubeObject;
}

export function assuming({ metadata }: KubeObject, text: string): KubeObject['metadata'] {
  return { ...metadata, annotations: { ...metadata.annotations, [SUBSTITUTE]: text } };
}

/** With `OnFailure`, a Job deletes its failed pod, and with it the cause. */
export function keepingFailedPods(manifest: unknown): unknown {
  const path = ['spec', 'template', 'spec', 'restartPolicy'];
  if (valueAt(manifest, ['kind']) !== 'Job' || valueAt(manifest, path) !== 'OnFailure') return manifest;
  const copy: unknown = cloneValue(manifest);
  applyEdit(copy, { op: 'set', path, value: 'Never' });
  return copy;
}
