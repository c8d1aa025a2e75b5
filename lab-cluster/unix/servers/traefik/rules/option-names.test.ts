// Tests which names of options stop Traefik.
import { expect, test } from 'vitest';
import { optionValuesOf } from './configuration.ts';
import { unknownName } from './option-names.ts';
import { type OptionValues, valuesOfFlags } from './options.ts';

test.each([
  ['--entryPoints.anyName.http.tls', undefined],
  ['--entryPoints.web.adress=:80', 'adress'],
  ['--providers.kubernetesIngress', undefined],
  ['--providers.kubernetesIngres', 'kubernetesingres'],
  ['--providers.kubernetesIngress.ingressEndpoint.service=a/b', 'service'],
  ['--providers.kubernetesCRD.anything', undefined],
  ['--kubernetes', 'kubernetes'],
])('in the flag %s, the unknown name is %s', (flag, name) => {
  expect(unknownName(valuesOfFlags([flag]))).toBe(name);
});

test('a file may have other sections, and the variables of a Service named traefik are no options', () => {
  const variables = new Map([['TRAEFIK_SERVICE_HOST', '10.96.0.9']]);
  const sources = [() => 'http: {routers: {}}', () => undefined].map((readFile) =>
    optionValuesOf({ argv: [], variables, readFile: (path) => (path.endsWith('.yml') ? readFile() : undefined) }),
  );
  expect(sources.map((values) => unknownName(values as OptionValues))).toEqual([undefined, undefined]);
});

test('a merge key of YAML is no option', () => {
  const text = 'entryPoints: {web: &web {address: ":80"}, secure: {<<: *web, address: ":443"}}';
  const values = optionValuesOf({ argv: ['--configFile=/a.yml'], variables: new Map(), readFile: () => text });
  expect(unknownName(values as OptionValues)).toBeUndefined();
});
