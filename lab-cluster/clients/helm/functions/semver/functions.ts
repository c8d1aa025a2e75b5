// Sprig's `semver` and `semverCompare`, and the methods of a version.
import {
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../../go-template/template-function.ts';
import { GoObject, type GoValue } from '../../../go-template/values.ts';
import { parseConstraint } from './constraint.ts';
import { compareVersions, parseVersion, type Version, versionText } from './version.ts';

const POINTER = '*semver.Version';

export const semverFunctions: TemplateFunctions = {
  semver: defineFunction(['string'], (text) => new VersionObject(versionOf(text), POINTER)),
  semverCompare: defineFunction(['string', 'string'], (range, text) => {
    const constraint = parseConstraint(range);
    return typeof constraint === 'string' ? failCall(constraint) : constraint(versionOf(text));
  }),
};

function versionOf(text: string): Version {
  const version = parseVersion(text);
  return typeof version === 'string' ? failCall(version) : version;
}

class VersionObject extends GoObject {
  readonly version: Version;

  constructor(version: Version, type: string) {
    const text = (): string => versionText(version);
    super({ type, text, json: text, methods: methodsOf(version) });
    this.version = version;
  }
}

function uint64(value: bigint): GoObject {
  return new GoObject({ type: 'uint64', kind: 'uint64', underlying: value });
}

function methodsOf(version: Version): TemplateFunctions {
  const { major, minor, patch, prerelease, metadata, original } = version;
  const constant = (value: GoValue): TemplateFunction => defineFunction([], () => value);
  const comparing = (result: (order: number) => GoValue): TemplateFunction =>
    defineFunction([POINTER], (other) => result(compareVersions(version, (other as VersionObject).version)));
  const next = (numbers: readonly bigint[]): TemplateFunction =>
    defineFunction(
      [],
      () => new VersionObject(versionOf((original.startsWith('v') ? 'v' : '') + numbers.join('.')), 'semver.Version'),
    );
  return {
    Major: constant(uint64(major)),
    Minor: constant(uint64(minor)),
    Patch: constant(uint64(patch)),
    Prerelease: constant(prerelease),
    Metadata: constant(metadata),
    Original: constant(original),
    String: constant(versionText(version)),
    Compare: comparing(BigInt),
    Equal: comparing((order) => order === 0),
    LessThan: comparing((order) => order < 0),
    LessThanEqual: comparing((order) => order <= 0),
    GreaterThan: comparing((order) => order > 0),
    GreaterThanEqual: comparing((order) => order >= 0),
    IncMajor: next([major + 1n, 0n, 0n]),
    IncMinor: next([major, minor + 1n, 0n]),
    IncPatch: next([major, minor, prerelease === '' ? patch + 1n : patch]),
  };
}
