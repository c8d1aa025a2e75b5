// Counts what random runs did, so that a report can show which faults and features they reached.

export class Tally {
  steps = 0;
  operations = 0;
  answered = 0;
  readonly faults = new Map<string, number>();
  readonly features = new Map<string, number>();

  fault(name: string): void {
    this.faults.set(name, (this.faults.get(name) ?? 0) + 1);
  }

  reached(name: string, count = 1): void {
    this.features.set(name, (this.features.get(name) ?? 0) + count);
  }
}
