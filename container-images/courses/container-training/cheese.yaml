# A page for each of three cheeses, so that you can tell the backends of an Ingress apart.
image: errm/cheese
aliases: [bretfisher/cheese]
sizeMB: 10
ports: [80]
startTime: 60ms
memory: 4Mi
variants:
  - { tags: [cheddar], page: "<h1>Cheddar</h1>\n" }
  - { tags: [stilton], page: "<h1>Stilton</h1>\n" }
  - { tags: [wensleydale], page: "<h1>Wensleydale</h1>\n" }
