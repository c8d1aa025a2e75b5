// Situations that show which Ingresses Traefik serves.
import { TRAEFIK_CONTROLLER } from '../shared-objects.ts';
import { PROVIDER, ROUTER, type ShortIngress, type Situation } from '../situation.ts';

const OLD_CLASS = 'kubernetes.io/ingress.class';

/** Each Ingress gets a host of its own, and one request. */
function oneHostEach(ingresses: readonly ShortIngress[]): Pick<Situation, 'ingresses' | 'requests'> {
  return {
    ingresses: ingresses.map((each) => ({ rules: [`${each.name}.example/ a`], ...each })),
    requests: ingresses.map(({ name }) => `http://${name}.example/`),
  };
}

const EVERY_CLASS = {
  classes: { internal: TRAEFIK_CONTROLLER },
  ...oneHostEach([
    { name: 'class-traefik' },
    { name: 'class-internal', className: 'internal' },
    { name: 'class-nginx', className: 'nginx' },
    { name: 'class-missing', className: 'missing' },
    { name: 'no-class', className: null },
    ...['traefik', 'internal', 'nginx', 'missing'].map((name) => ({
      name: `annotation-${name}`,
      className: null,
      annotations: { [OLD_CLASS]: name },
    })),
  ]),
};

const TWO_NAMESPACES = oneHostEach([
  { name: 'here' },
  { name: 'there', namespace: 'other', rules: ['there.example/ d'] },
]);

export const CLASS_SITUATIONS: readonly Situation[] = [
  { name: 'classes by name and by the old annotation', ...EVERY_CLASS },
  {
    name: 'the option ingressclass names one of two classes',
    options: [`${PROVIDER}.ingressclass=internal`],
    ...EVERY_CLASS,
  },
  {
    name: 'the option ingressclass names a class that does not exist',
    options: [`${PROVIDER}.ingressclass=missing`],
    ...EVERY_CLASS,
  },
  { name: 'Ingresses in two namespaces', ...TWO_NAMESPACES },
  { name: 'the option namespaces', options: [`${PROVIDER}.namespaces=other`], ...TWO_NAMESPACES },
  {
    name: 'the option labelselector',
    options: [`${PROVIDER}.labelselector=tier=public`],
    ...oneHostEach([
      { name: 'public', labels: { tier: 'public' } },
      { name: 'private', labels: { tier: 'private' } },
      { name: 'no-label' },
    ]),
  },
  {
    name: 'unknown and invalid annotations',
    ...oneHostEach([
      { name: 'unknown-field', annotations: { [`${ROUTER}.entrypoint`]: 'web' } },
      { name: 'priority-in-words', annotations: { [`${ROUTER}.priority`]: 'high' } },
      { name: 'tls-yes', annotations: { [`${ROUTER}.tls`]: 'yes' } },
      {
        name: 'unknown-matcher',
        annotations: { [`${ROUTER}.pathmatcher`]: 'Regex' },
        rules: ['unknown-matcher.example/ a ImplementationSpecific'],
      },
      { name: 'camel-case', annotations: { [`${ROUTER}.entryPoints`]: 'web' } },
      { name: 'from-version-1', annotations: { 'traefik.ingress.kubernetes.io/rule-type': 'PathPrefixStrip' } },
    ]),
  },
];
