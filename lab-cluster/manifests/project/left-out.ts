// Words what the reader of a project has left out, or has made up.
import type { MissingDependency } from '../../clients/helm/chart/prepare-chart.ts';
import type { Place, RenderingFailure } from '../../clients/rendering/rendering.ts';
import type { LeftOut } from './project-types.ts';

const TEXTS: Readonly<Record<LeftOut['type'], (name: string) => string>> = {
  'remote base': (name) => `${name} is not in this repository, so it is left out.`,
  'remote chart': (name) => `The chart ${name} is not in this repository, so it is left out.`,
  dependency: (name) =>
    `The dependency ${name} is not in charts/, so it is left out. To include it, run: helm dependency build`,
  plugin: (name) => `kubelab cannot run ${name}, so it is left out.`,
  'private file': (name) => `${name} is kept out of the repository, so its content is left out.`,
  'missing path': (name) => `This repository has no ${name}, so nothing is applied from there.`,
  template: (name) => `The template ${name} needs values or charts that are not in this repository, so it is left out.`,
  value: (name) =>
    `The chart needs the value ${name} from its installer, so kubelab makes one up. Set it with --set or --values.`,
  placeholder: (name) =>
    `${name} is a placeholder, so this field is not checked. Set it under \`variables\` in .kubelab/config.yaml, or render the template first.`,
};

export function leftOut(
  type: LeftOut['type'],
  given: string,
  place: Place | undefined,
  report?: LeftOut['report'],
): LeftOut {
  // A URL can contain a password, and a line break could start a workflow command in CI.
  const name = given.replace(/\/\/[^/]*@/, '//').replace(/[\r\n]+/g, ' ');
  return { type, name, place, text: TEXTS[type](name), ...(report && { report }) };
}

export function leftOutDependency({ name, place, hasStandIn }: MissingDependency): LeftOut {
  const text = `The dependency ${name} is not in charts/, so kubelab uses a simplified version. To include it, run: helm dependency build`;
  return { ...leftOut('dependency', name, place, 'unchecked'), ...(hasStandIn && { text }) };
}

export function leftOutOfBuild({ message, origin, lacks }: RenderingFailure): LeftOut {
  const { type = 'plugin', name = 'a step of the kustomization' } = lacks ?? {};
  return { ...leftOut(type, name, origin?.place, 'unchecked'), message, ...(lacks === undefined && { text: message }) };
}
