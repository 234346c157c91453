title: '"Quotes"; <b>bold</b> & `code` end | #35; @enduml ]]> --> é漢😀 ${x} %date()'
description: "</desc><script>alert(1)</script> [a](javascript:alert(1)) | not a table | -- ~~gone~~ <!-- --> \\ \\n"
steps:
  - timeout: N-1
  - drain
sections:
  - title: 'end; note over N1: x <script>alert(''1'')</script> | "quoted" #9829; %%{init: {}}%% 漢字'
    text: "```\nend fence ```` \n```\n\n<img src=x onerror=alert(1)> | x | {{y}} :::warning"
    uses: ['<i>features</i> | `of` **raft**; end']
    steps:
      - request: { node: N-1, command: 'set "k" <b>;end</b>' }
      - drain
      - request: { node: N-1, command: "set #1; 'x'&amp;\\n$%~|`*_{}[]()<>@!^=+" }
      - drain
      - request: { node: N-1, command: 'set end end' }
      - request: { node: N-1, command: 'set formula $$x^2$$' }
      - request: { node: N-1, command: 'set @startuml !include;/etc/passwd' }
      - request: { node: N-1, command: 'set 漢字 😀é<u+0041>' }
      - drain
  - title: 'loop'
    steps:
      - request: { node: N-2, command: 'set -->> alt;end' }
      - drain
