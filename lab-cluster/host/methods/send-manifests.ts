// Applies or deletes manifests with our kubectl. It runs beside the cluster, because kubectl sends one request after
// another, and in a busy window each of them would wait until the picture had been drawn again.
import { applyManifests, deleteManifests } from '../../clients/kubectl/apply.ts';
import { apiForAction } from '../../clients/kubectl/kube-api.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { check, flag, optional, text } from './checks.ts';
import { actionMark } from './end-action.ts';
import { kubeApiOf } from './kube-api.ts';
import { defineMethod } from './method.ts';

const KUBECTL = { apply: applyManifests, delete: deleteManifests };

export const sendManifests = defineMethod({
  name: 'sendManifests',
  params: {
    verb: check<keyof typeof KUBECTL>('apply or delete', (value) => value === 'apply' || value === 'delete'),
    objects: check<readonly unknown[]>('a list', Array.isArray),
    source: text,
    namespace: text,
    dryRun: optional(flag),
    action: actionMark,
  },
  writesObjects: ({ dryRun }) => dryRun !== true,
  run(lab, { verb, objects, action, source, namespace, dryRun = false }) {
    const api = kubeApiOf(lab);
    return KUBECTL[verb](apiForAction(api, action), new RestMapper(api), objects, { source, namespace, dryRun });
  },
});
