// The keys of unit files that systemd knows, and that the simulation does not act on.

interface OtherKeys {
  /** They change nothing that a simulated machine could show. */
  readonly harmless: RegExp;
  /** The journal says that they have no effect. */
  readonly notSimulated: RegExp;
}

export const OTHER_KEYS: Readonly<Record<string, OtherKeys>> = {
  Unit: {
    harmless: /^(?:After|Before|Wants|DefaultDependencies)$/,
    notSimulated:
      /^(?:Requires(?:MountsFor)?|Requisite|BindsTo|PartOf|Upholds|Conflicts|On(?:Failure|Success)|(?:Condition|Assert)[A-Z]\w+|RefuseManual\w+)$/,
  },
  Service: {
    harmless:
      /^(?:Delegate|KillMode|Limit[A-Z]+|TasksMax|OOMScoreAdjust|\w+Accounting|Timeout(?:Start|Stop)?Sec|NotifyAccess|Slice|Nice)$/,
    notSimulated:
      /^(?:User|Group|UMask|PIDFile|Exec(?:StartPost|Stop|StopPost|Reload|Condition)|Standard(?:Input|Output|Error)|Syslog\w+|KillSignal|(?:Protect|Private|Restrict|Memory|CPU|IO)[A-Z]\w+|NoNewPrivileges|\w+(?:Directory|Paths|Capabilities|ExitStatus)|CapabilityBoundingSet|WatchdogSec)$/,
  },
  Install: { harmless: /^DefaultInstance$/, notSimulated: /^(?:Alias|Also|RequiredBy)$/ },
};
