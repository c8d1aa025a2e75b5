// DefaultIngressClass: gives an Ingress without a class the default class. If several are marked as default, the newest
// counts.
// Models plugin/pkg/admission/network/defaultingressclass.
import { ingresses } from '../../../api/networking/ingress/kind.ts';
import { ingressClasses } from '../../../api/networking/ingress-class/kind.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import { newestOf } from '../../../api/shared/object/newest.ts';
import { type AdmissionPlugin, creates } from './plugin.ts';
import { ruleSource } from './decisions.ts';

const IS_DEFAULT = 'ingressclass.kubernetes.io/is-default-class';
/** The annotation that named the class before the field `ingressClassName` existed. */
const OLD_CLASS = 'kubernetes.io/ingress.class';

export const defaultIngressClass: AdmissionPlugin<Ingress> = {
  name: 'DefaultIngressClass',
  plurals: ['ingresses'],
  handles: (request) => creates(request, ingresses),
  mutate: ({ object: { metadata, spec }, detail }, { cache }) => {
    if (spec.ingressClassName !== undefined || metadata.annotations?.[OLD_CLASS] !== undefined) return undefined;
    const found = newestOf(
      cache.of(ingressClasses).list(undefined, (one) => one.metadata.annotations?.[IS_DEFAULT] === 'true'),
    );
    if (found === undefined) return undefined;
    writable(spec).ingressClassName = found.metadata.name;
    detail.noteAct({ type: 'class', by: ruleSource(found), kind: found.kind });
    return undefined;
  },
};
