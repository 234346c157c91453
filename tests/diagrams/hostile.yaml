title: '"Quotes"; <b>bold</b> & `code` end | #35; @enduml ]]> --> é漢😀 ${x} %date()'
about: "</desc><script>alert(1)</script> [a](javascript:alert(1)) | not a table | -- ~~gone~~ <!-- --> \\ \\n"
steps:
  - timeout: N-1
  - drain
sections:
  - title: 'end; note over N1: x <script>alert(''1'')</script> | "quoted" #9829; %%{init: {}}%% 漢字'
    prose: "```\nend fence ```` \n```\n\n<img src=x onerror=alert(1)> | x | {{y}} :::warning"
    uses: ['<i>features</i> | `of` **raft**; end']
    steps:
      - ask: { node: N-1, command: 'set "k" <b>;end</b>' }
      - drain
      - ask: { node: N-1, command: "set #1; 'x'&amp;\\n$%~|`*_{}[]()<>@!^=+" }
      - drain
      - ask: { node: N-1, command: 'set end end' }
      - ask: { node: N-1, command: 'set formula $$x^2$$' }
      - ask: { node: N-1, command: 'set @startuml !include;/etc/passwd' }
      - ask: { node: N-1, command: 'set 漢字 😀é<u+0041>' }
      - drain
  - title: 'loop'
    steps:
      - ask: { node: N-2, command: 'set -->> alt;end' }
      - drain
