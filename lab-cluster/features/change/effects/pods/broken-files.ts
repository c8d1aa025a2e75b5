// Finds the JSON and YAML files in ConfigMaps that the change makes unreadable. The API server takes them as plain
// text.
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { readDocument } from '../../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../../clients/kubectl/yaml-text.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

export function brokenFiles({ changes }: Observed): readonly Finding[] {
  return [...changes.values()].flatMap(({ before, after: object, fields }) => {
    if (object?.kind !== 'ConfigMap') return [];
    return fieldsBelow(fields, 'data').flatMap((field): readonly Finding[] => {
      const [name, old, next] = [String(field[1]), valueAt(before, field), valueAt(object, field)];
      // A program may fill in a template before it parses the file.
      if (
        !/\.(?:json|ya?ml)$/.test(name) ||
        typeof old !== 'string' ||
        typeof next !== 'string' ||
        /\{[{%]|\$\{|<%/.test(next)
      )
        return [];
      const [format, isValid] = name.endsWith('.json') ? ['JSON', isJson] : ['YAML', isYaml];
      if (isValid(next) || !isValid(old)) return [];
      const text = `${name} in ${titleOf(object)} is no longer valid ${format}. A program that reads it may fail.`;
      return [
        {
          kind: 'may-fail',
          reason: 'file-malformed',
          object,
          fields: [field],
          text,
          advice: safe('Correct its syntax'),
        },
      ];
    });
  });
}

function isYaml(text: string): boolean {
  return splitDocuments(text).every((each) => readDocument(each.text).ok);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
