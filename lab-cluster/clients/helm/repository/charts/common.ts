// The library chart `common` of the simulated repository.
import { type ChartTexts, helpersOf } from './chart-texts.ts';

const README = `# common

A library: it installs nothing, and offers named templates to the charts that depend on it.

- common.name and common.fullname: names for objects
- common.labels and common.selectorLabels: their labels
`;

export function commonCharts(): readonly ChartTexts[] {
  return [
    {
      'Chart.yaml':
        'apiVersion: v2\ndescription: Named templates for names and labels\nkeywords:\n- library\nname: common\ntype: library\nversion: 1.0.0\n',
      'templates/_helpers.tpl': helpersOf('common'),
      'README.md': README,
    },
  ];
}
