// A project's config may tell a command to ignore causes that no rule gives any more. This drops those names.

const RETIRED: ReadonlySet<string> = new Set([
  'backup-stopped',
  'bootstrap-ignored',
  'claim-blocks-wave',
  'claim-resized',
  'claim-unchanged',
  'data-removed',
  'definition-comes-later',
  'memory-lowered',
  'objects-renamed',
  'owner-deleted',
  'password-kept',
  'strategy-conflict',
  'value-ignored',
  'workload-replaced',
]);

type FlagsByCommand = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

export function migrateIgnoredCauses<Flags extends FlagsByCommand>(flags: Flags): Flags {
  const migrated = Object.entries(flags).map(([command, own]) => [command, withoutRetired(own)]);
  return Object.fromEntries(migrated) as Flags;
}

/** `ignore` is a list, or a text with commas. Each entry is `NAME` or `NAME:OBJECT`. */
function withoutRetired(flags: FlagsByCommand[string]): FlagsByCommand[string] {
  const written = [flags['ignore']].flat().filter((each) => typeof each === 'string');
  const entries = written.join().match(/[^\s,]+/g) ?? [];
  const kept = entries.filter((entry) => !RETIRED.has(entry.replace(/:.*/, '')));
  return kept.length === entries.length ? flags : { ...flags, ignore: kept };
}
