// The functions that write and read YAML, JSON and TOML. Most of them hide errors: they return nothing, or the error as
// data.
import { jsonProblem } from '../../../api/shared/go/json-problem.ts';
import {
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../go-template/template-function.ts';
import { type GoList, type GoMap, type GoValue, nilIfEmpty } from '../../go-template/values.ts';
import { jsonValueOf } from '../values/set-flags.ts';
import { type Decoded, decodeYaml, mismatchOf } from '../values/values-file.ts';
import { jsonOf, UnsupportedValue } from './json-text.ts';
import { fromToml } from './from-toml.ts';
import { tomlOf } from './toml-text.ts';
import { yamlOf } from './yaml-text.ts';

const MAP = 'map[string]interface {}';
const LIST = '[]interface {}';

const toYaml = (value: GoValue): string => yamlOf(value).slice(0, -1);
const toJson = (value: GoValue): string => jsonOf(value);
const toPrettyJson = (value: GoValue): string => jsonOf(value, { indent: '  ' });
const toRawJson = defineFunction(['any'], (value) => jsonOf(value, { html: 'raw' }));

export const formatFunctions: TemplateFunctions = {
  toYaml: encoding(toYaml),
  mustToYaml: encoding(toYaml, (message) => failCall(`error marshaling into JSON: ${message}`)),
  toYamlPretty: encoding((value) => yamlOf(value, 'pretty').slice(0, -1)),
  toJson: encoding(toJson),
  mustToJson: defineFunction(['any'], toJson),
  toPrettyJson: encoding(toPrettyJson),
  mustToPrettyJson: defineFunction(['any'], toPrettyJson),
  toRawJson,
  mustToRawJson: toRawJson,
  toToml: encoding(tomlOf, (message) => message),
  mustToToml: defineFunction(['any'], tomlOf),
  fromYaml: defineFunction(['string'], (text) => asMap(decodeYaml(text, MAP), () => new Map())),
  fromYamlArray: defineFunction(['string'], (text) => asList(decodeYaml(text, LIST), () => [])),
  fromJson: defineFunction(['string'], (text) => asMap(decodeJson(text, MAP), () => nilIfEmpty<GoMap>(new Map()))),
  fromJsonArray: defineFunction(['string'], (text) => asList(decodeJson(text, LIST), () => nilIfEmpty<GoList>([]))),
  mustFromJson: defineFunction(['string'], (text) => {
    const read = decodeJson(text, undefined);
    return 'problem' in read ? failCall(read.problem) : read.value;
  }),
  fromToml: defineFunction(['string'], fromToml),
};

function encoding(
  write: (value: GoValue) => string,
  instead: (message: string) => string = () => '',
): TemplateFunction {
  return defineFunction(['any'], (value) => {
    try {
      return write(value);
    } catch (error) {
      if (error instanceof UnsupportedValue) return instead(error.message);
      throw error;
    }
  });
}

function decodeJson(text: string, goType: typeof MAP | typeof LIST | undefined): Decoded {
  const value = jsonValueOf(text);
  if (value === undefined) return { problem: jsonProblem(text) ?? 'exceeded max depth' };
  const problem = goType === undefined ? undefined : mismatchOf(value, goType);
  return problem === undefined ? { value } : { problem };
}

function asMap(read: Decoded, forNull: () => GoMap): GoValue {
  return 'problem' in read ? new Map([['Error', read.problem]]) : (read.value ?? forNull());
}

function asList(read: Decoded, forNull: () => GoList): GoValue {
  return 'problem' in read ? [read.problem] : (read.value ?? forNull());
}
