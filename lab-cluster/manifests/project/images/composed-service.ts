// Reads how a compose file runs an image that it builds. It keeps the names of the variables, and never their values.
import { parseYaml, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { ComposedService } from '../../../components/node/images/image-definition.ts';
import { type FieldPath, placeOf } from '../../validation/field-ranges.ts';
import { lineAt } from '../../validation/picture/excerpt.ts';
import { looseMap, looseText } from './loose-values.ts';

interface Built {
  readonly image: string;
  /** The files of the build context, by path. */
  readonly contents: ReadonlyMap<string, string>;
}

/** Simplified: only JavaScript and Python are read, where a default is on the line that reads the variable. */
export const SOURCE_FILE = /\.(?:[cm]?[jt]s|py)$/;
/** What shows that the program also works without a variable: a default, a comparison, or a condition. */
const OPTIONAL_USE = /\|\||\?|&&|[=!]=|\bor\b|\bif\b(?!\s*\(?\s*(?:!|not\b))|(?:getenv|get)\(["']\w+["'],/;

/** Undefined unless exactly one service has this image, because a server and its worker need different variables. */
export function composedService(file: string, text: string, { image, contents }: Built): ComposedService | undefined {
  const read = /compose[^/]*\.ya?ml$/.test(file) ? readDocument(text) : undefined;
  const services = Object.entries(looseMap(looseMap(read?.ok ? read.value : undefined)['services']));
  const [own, second] = services.filter(
    ([, service]) => lastNameOf(looseText(looseMap(service)['image'])) === lastNameOf(image),
  );
  if (own === undefined || second !== undefined) return undefined;
  const [name, service] = own;
  const { environment } = looseMap(service);
  const tree = parseYaml(text);
  const lineOf = (...path: FieldPath): number => {
    const { key, value } = placeOf(tree, ['services', name, ...path]);
    return lineAt(text, (key ?? value)?.start ?? 0);
  };
  const variables = Array.isArray(environment)
    ? environment.map((item, index) => ({
        name: looseText(item).replace(/=.*/s, ''),
        line: lineOf('environment', index),
      }))
    : Object.keys(looseMap(environment)).map((key) => ({ name: key, line: lineOf('environment', key) }));
  const source = [...contents].flatMap(([each, code]) => (SOURCE_FILE.test(each) ? code.split('\n') : []));
  return { file, variables: variables.filter((variable) => isRequired(variable.name, source)) };
}

function isRequired(variable: string, source: readonly string[]): boolean {
  if (!/^\w+$/.test(variable)) return false;
  const reading = new RegExp(`env(?:iron)?(?:\\.|(?:\\.get)?[[(]["'])${variable}\\b`);
  const lines = source.filter((line) => reading.test(line));
  return lines.length > 0 && !lines.some((line) => OPTIONAL_USE.test(line));
}

function lastNameOf(image: string): string {
  return image.replace(/^.*\//, '').replace(/[:@].*/, '');
}
