openapi: 3.1.0
info:
  title: Raftplay
  version: "1"
  description: >
    Live Raft clusters. What happens in a session goes over a WebSocket, whose
    frames PROTOCOL.md documents; these routes start sessions and read from them.
    A server answers only to the host names that it knows, and only to its own
    page's origin.
paths:
  /healthz:
    get:
      summary: Whether the server answers
      responses:
        "200":
          description: It does. Where what it keeps cannot be reached at the moment, it says so, and shows what it has in memory.
          content: {application/json: {schema: {type: object, required: [status], properties: {status: {enum: [ok, store away]}}}}}
  /metrics:
    get:
      summary: What the server counts, in Prometheus form
      responses:
        "200": {description: The metrics., content: {text/plain: {schema: {type: string}}}}
  /s/{id}:
    get:
      summary: A short link
      description: Leads to the page, which opens the run that is kept under the id, or says that there is none.
      parameters: [{name: id, in: path, required: true, schema: {type: string}}]
      responses:
        "302": {description: "The page's address for it, /#/k/{id}."}
        "404": {$ref: "#/components/responses/Problem"}
  /c:
    get:
      summary: Where a code can be typed
      responses: {"302": {description: "The page's address for it, /#/c."}}
  /c/:
    get:
      summary: Where a code can be typed
      responses: {"302": {description: "The page's address for it, /#/c."}}
  /c/{code}:
    parameters: [{$ref: "#/components/parameters/class"}]
    get:
      summary: The door of a class, for people
      responses:
        "302": {description: "The page's address for it, /#/c/{code}."}
        "404": {$ref: "#/components/responses/Problem"}
  /c/{code}/:
    parameters: [{$ref: "#/components/parameters/class"}]
    get:
      summary: The door of a class, as some programs write its address
      responses:
        "302": {description: "The page's address for it, /#/c/{code}."}
        "404": {$ref: "#/components/responses/Problem"}
  /class:
    get:
      summary: Where a class can be opened
      responses: {"302": {description: "The page's address for it, /#/class/new."}}
  /class/new:
    get:
      summary: Where a class can be opened
      responses: {"302": {description: "The page's address for it, /#/class/new."}}
  /embed:
    get:
      summary: The page that other sites may frame
      parameters:
        - {name: theme, in: query, schema: {enum: [light, dark]}, description: "Else as the reader's system."}
        - {name: view, in: query, schema: {enum: [cluster, diagram, both]}, description: "Else both, or the cluster alone in a narrow frame."}
        - {name: captions, in: query, schema: {enum: [short, full, "off"], default: short}, description: How much the captions say.}
      description: >
        Shows a run with the transport only: /embed#PAYLOAD, or /embed#k/ID for one that is kept. The parameters are read by the page. It is the only answer that may be
        framed. A frame with a sandbox needs allow-scripts and allow-same-origin: without the latter its requests come from the
        origin null, and are refused.
      responses:
        "200": {description: The page.}
  /{file}:
    get:
      summary: The page
      parameters:
        - {name: file, in: path, required: true, schema: {type: string}, description: A file of the page; empty for index.html.}
      responses:
        "200": {description: "The file, with an ETag. The page names its modules and style sheets under /v/EDITION/: these never change and are kept for good."}
        "304": {description: The browser has it already.}
        "404": {$ref: "#/components/responses/Problem"}
  /schema/scenario.json:
    get:
      summary: The JSON Schema of scenarios, for editors
      responses:
        "200": {description: The schema., content: {application/json: {schema: {type: object}}}}
  /api/:
    get:
      summary: Leads to the page in which this document can be read and tried
      responses:
        "302": {description: Its address.}
  /api/reference/{file}:
    get:
      summary: The page in which this document can be read and tried
      parameters:
        - {name: file, in: path, required: true, schema: {type: string}, description: A file of the page; empty for the page itself.}
      responses:
        "200": {description: The file.}
  /api/openapi.yaml:
    get:
      summary: This document
      responses:
        "200": {description: The document., content: {application/yaml: {schema: {type: string}}}}
  /api/vocabulary:
    get:
      summary: The words, rules, invariants and limits
      description: What a page needs to put a journal into words.
      responses:
        "200":
          description: The vocabulary.
          content: {application/json: {schema: {$ref: "#/components/schemas/Vocabulary"}}}
  /api/scenarios:
    get:
      summary: The scenarios of the gallery
      responses:
        "200":
          description: "Those that the server reads from files first, then the library."
          content:
            application/json:
              schema:
                type: array
                items:
                  allOf:
                    - {$ref: "#/components/schemas/ScenarioHead"}
                    - type: object
                      required: [sections]
                      properties:
                        sections: {type: array, description: Their titles., items: {type: string}}
                        questions: {type: integer, description: "How many it asks; left out if none."}
                        grade: {type: integer, description: "Of its challenge, 1 to 4; left out if it has none."}
                        own: {type: boolean, description: "It comes from a file, see /api/shelf; left out if it is the library's."}
                        mistakes: {type: integer, description: "How many keep it from being played; left out if none do."}
  /api/shelf:
    get:
      summary: The scenarios that the server reads from files
      description: Each is read anew when it is saved.
      parameters:
        - {name: after, in: query, schema: {type: integer}, description: "The edition that is known: the answer waits for the next one, for up to 25 seconds."}
      responses:
        "200":
          description: What is there, and what is wrong with it.
          content:
            application/json:
              schema:
                type: object
                required: [edition, scenarios]
                properties:
                  edition: {type: integer, description: Grows with every change.}
                  scenarios:
                    type: array
                    items:
                      type: object
                      required: [name, file, saved, mistakes]
                      properties:
                        name: {type: string}
                        file: {type: string}
                        saved: {type: string, description: Another word for each text.}
                        mistakes:
                          type: array
                          items: {type: object, required: [line, column, text], properties: {line: {type: integer}, column: {type: integer}, text: {type: string}}}
        "204": {description: The server was started without files.}
  /api/scenario-format.md:
    get:
      summary: How a scenario is written
      responses:
        "200": {description: The reference., content: {text/markdown: {schema: {type: string}}}}
  /api/scenario-format.json:
    get:
      summary: Get the scenario format reference as parsed Markdown
      responses:
        "200": {description: The blocks of the reference., content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/MarkdownNode"}}}}}
  /api/scenarios/{name}:
    get:
      summary: One scenario with its sections, steps and source
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: first-election}
      responses:
        "200": {description: The scenario., content: {application/json: {schema: {$ref: "#/components/schemas/Scenario"}}}}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/scenarios/{name}/run:
    get:
      summary: One scenario as it was played, and a link that goes on from its end
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: first-election}
      responses:
        "200": {description: The run., content: {application/json: {schema: {$ref: "#/components/schemas/Played"}}}}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/scenarios/{name}/solution:
    get:
      summary: A run that solves the scenario's challenge, as a link that opens where the start ends
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}, example: elect-n2}
      responses:
        "200":
          description: The link.
          content: {application/json: {schema: {type: object, required: [link], properties: {link: {$ref: "#/components/schemas/Payload"}}}}}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/sessions:
    post:
      summary: Starts a session
      description: >
        From a scenario of the library, from the source of one, from a configuration,
        or from a shared run, by its link or by the id under which it is kept
        here: at most one is given. {} starts three nodes with manual timers. A link is
        opened only if its run comes out as it says.
      parameters:
        - {name: Raftplay-Class, in: header, schema: {type: string}, description: "CODE KEY of a member of a class: the session, and all connections to it, count for the class, not for the member's address."}
      requestBody:
        required: true
        content:
          application/json:
            example: {scenario: first-election}
            schema:
              type: object
              additionalProperties: false
              properties:
                scenario: {type: string, description: Its name in the gallery.}
                section: {type: integer, description: "How far the scenario has been played when the session begins: this section, from 1;"}
                step: {type: integer, description: "and this step of it, from 1."}
                source: {type: string, description: A scenario in YAML.}
                config: {$ref: "#/components/schemas/Config"}
                link: {$ref: "#/components/schemas/Payload"}
                run: {$ref: "#/components/schemas/RunID"}
      responses:
        "201":
          description: The session, a key that allows to act and one that allows to watch.
          content:
            application/json:
              schema:
                type: object
                required: [session, key, viewKey]
                properties:
                  session: {type: string}
                  key: {type: string}
                  viewKey: {type: string}
                  cursor: {type: integer, description: The event to look at; only of a shared run.}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/sessions/{id}:
    parameters: [{$ref: "#/components/parameters/session"}]
    get:
      summary: What a session is
      security: [{key: []}]
      responses:
        "200":
          description: The session as it is now.
          content:
            application/json:
              schema:
                type: object
                required: [may, config, branches, viewers]
                properties:
                  may: {enum: [act, watch]}
                  config: {$ref: "#/components/schemas/Config"}
                  branches: {type: array, items: {$ref: "#/components/schemas/Branch"}}
                  viewers: {type: integer}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
    delete:
      summary: Ends a session
      security: [{key: []}]
      responses:
        "204": {description: It has ended.}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/sessions/{id}/export:
    parameters: [{$ref: "#/components/parameters/session"}]
    get:
      summary: A branch's run in another form
      description: >
        Long runs can be had as JSON, CSV, HTML and scenario only. HTML is one file that plays the run without a server, and prints.
        Every form but the scenario tells of broken invariants, at the event that breaks each first; JSON has them as `violations`.
      security: [{key: []}]
      parameters:
        - {name: format, in: query, required: true, schema: {enum: [table, rst, json, csv, puml, mermaid, markdown, scenario, html]}}
        - {name: branch, in: query, schema: {type: integer, minimum: 1, default: 1}}
        - {name: section, in: query, schema: {type: integer, minimum: 0, default: 0}, description: 0 is the whole run; HTML has no other.}
        - {name: cursor, in: query, schema: {type: integer, minimum: 0, default: 0}, description: "Of HTML: the event at which it opens, 0 for the start."}
      responses:
        "200": {description: "The run, as a file to keep."}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/sessions/{id}/link:
    parameters: [{$ref: "#/components/parameters/session"}]
    post:
      summary: A branch's run as a link
      description: For the holder of either key.
      security: [{key: []}]
      requestBody:
        required: true
        content:
          application/json:
            example: {branch: 1, cursor: 0}
            schema:
              type: object
              additionalProperties: false
              properties:
                branch: {type: integer, minimum: 1}
                cursor: {type: integer, minimum: 0, description: "The event to look at, 0 before the first."}
                short: {type: boolean, default: false, description: "Keep the run here, under an id that is the same whenever the run is."}
      responses:
        "200":
          description: What carries the run, and the id under which it is kept if that was asked for.
          content:
            application/json:
              schema:
                type: object
                required: [link]
                properties:
                  link: {$ref: "#/components/schemas/Payload"}
                  run: {$ref: "#/components/schemas/RunID"}
                  stay: {type: string, description: "The file whose words stay here: the server reads it, and others open the run without them. Left out if none do."}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/sessions/{id}/search:
    parameters: [{$ref: "#/components/parameters/session"}]
    post:
      summary: Whether something can happen
      description: >
        Tries everything that can follow from an event of a branch, the shortest ways first, and changes nothing. The answer comes in lines of
        JSON while it is found out: each has `progress`, and the last one `answer`, or `error` if the server ends the search. Who closes the
        connection ends it, too. One visitor may have one search under way. Every move but the delivery of messages, and restarts after crashes, happens
        as often as `moves` says.
      security: [{key: []}]
      requestBody:
        required: true
        content:
          application/json:
            example: {branch: 1, at: 0, goal: "{leaders: N-3}", moves: {timeouts: 1}, bounds: {terms: 2}}
            schema:
              type: object
              additionalProperties: false
              properties:
                branch: {type: integer, minimum: 1}
                at: {type: integer, minimum: 0, description: "It begins after so many events; 0 is before anybody has acted."}
                goal: {type: string, default: "", description: "The invariant that is to break, by its name; or what happens, as in “a command is removed”; or what is to be so, as the step expect of a scenario says it. Empty for any invariant."}
                moves: {$ref: "#/components/schemas/SearchMoves"}
                bounds: {$ref: "#/components/schemas/SearchBounds"}
                inOrder: {type: boolean, default: false, description: Messages from one server to another do not overtake each other.}
      responses:
        "200":
          description: How far the search is, line by line, and what came of it.
          content:
            application/x-ndjson:
              schema:
                type: object
                properties:
                  progress: {$ref: "#/components/schemas/SearchProgress"}
                  answer: {$ref: "#/components/schemas/SearchAnswer"}
                  error: {type: object, required: [code, message], properties: {code: {type: string}, message: {type: string}}}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/searches/{search}/pause:
    parameters: [{name: search, in: path, required: true, description: "As the lines of its `progress` have it.", schema: {type: string}}]
    put:
      summary: Pauses a search
      description: >
        It keeps what it has met, takes no time of any processor, and says now and then that it is still there. After five minutes in all it
        ends with what is known.
      responses:
        "204": {description: It is paused.}
        "404": {$ref: "#/components/responses/Problem"}
    delete:
      summary: Has a paused search go on
      responses:
        "204": {description: It goes on.}
        "404": {$ref: "#/components/responses/Problem"}
  /api/sessions/{id}/live:
    parameters: [{$ref: "#/components/parameters/session"}]
    get:
      summary: The live connection, a WebSocket
      description: >
        Its frames are in PROTOCOL.md. The key is in the first frame. A session that
        does not exist is told by close code 4004.
      responses:
        "101": {description: The connection is open.}
        "400": {description: The request asks for no WebSocket.}
  /api/classes:
    post:
      summary: Opens a class
      description: A teacher leads it, students join it by its code. CLASS.md tells what is said in it.
      requestBody:
        required: true
        content:
          application/json:
            example: {title: "Distributed systems, week 5", door: open, scenario: leader-crash, challenges: [two-leaders]}
            schema:
              type: object
              additionalProperties: false
              required: [title]
              properties:
                title: {type: string, maxLength: 100}
                door: {$ref: "#/components/schemas/Door"}
                scenario: {type: string, description: "The name of the scenario that it is about, if it is about one."}
                challenges: {type: array, maxItems: 50, items: {type: string}, description: Names of challenges in the gallery.}
      responses:
        "201":
          description: The class's code, and its teacher's key.
          content: {application/json: {schema: {type: object, required: [class, key], properties: {class: {$ref: "#/components/schemas/Code"}, key: {type: string}}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/classes/{code}:
    parameters: [{$ref: "#/components/parameters/class"}]
    get:
      summary: The door of a class
      responses:
        "200":
          description: What anybody sees who has the code.
          content:
            application/json:
              schema:
                type: object
                required: [class, title, door, people, kept]
                properties:
                  class: {$ref: "#/components/schemas/Code"}
                  title: {type: string}
                  door: {$ref: "#/components/schemas/Door"}
                  people: {type: integer}
                  kept: {type: integer, description: "Seconds for which the class is kept after its last use, 0 if it ends with the server."}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
    delete:
      summary: Closes a class
      description: For its teacher. Nothing of it is kept.
      security: [{key: []}]
      responses:
        "204": {description: It is gone.}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/classes/{code}/people:
    parameters: [{$ref: "#/components/parameters/class"}]
    post:
      summary: Joins a class
      requestBody:
        required: true
        content: {application/json: {example: {name: Lynx}, schema: {type: object, additionalProperties: false, required: [name], properties: {name: {type: string, maxLength: 30}}}}}
      responses:
        "201":
          description: The key that leads back to one's place, and the name, which nobody else has.
          content:
            application/json:
              schema:
                type: object
                required: [key, who, name, waits]
                properties:
                  key: {type: string}
                  who: {type: integer, description: One's number in the class.}
                  name: {type: string}
                  waits: {type: boolean, description: The teacher has to let one in.}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/classes/{code}/hand-ins:
    parameters: [{$ref: "#/components/parameters/class"}]
    get:
      summary: What was handed in
      description: "For the class's teacher: nickname, challenge, verdict, actions used, time, and a link to the run. The best of each challenge counts."
      security: [{key: []}]
      responses:
        "200": {description: "The table. No cell of it is a formula.", content: {text/csv: {schema: {type: string}}}}
        "403": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/classes/{code}/live:
    parameters: [{$ref: "#/components/parameters/class"}]
    get:
      summary: The live connection to a class, a WebSocket
      description: Its frames are in CLASS.md. The key is in the first frame. A class that does not exist is told by close code 4004.
      responses:
        "101": {description: The connection is open.}
  /api/play:
    post:
      summary: Plays a run for somebody who only looks at it
      description: >
        No session begins and nothing is kept. A shared run is played as this engine does; `differs` tells where that is not what it was.
        A scenario is played to its end; mistakes in its text are part of the answer, with what was played before them, if anything was.
      requestBody:
        required: true
        content:
          application/json:
            example: {source: "title: My first scenario\nsteps:\n  - timeout: N-1\n  - drain\n"}
            schema:
              type: object
              additionalProperties: false
              minProperties: 1
              maxProperties: 1
              properties:
                link: {$ref: "#/components/schemas/Payload"}
                run: {$ref: "#/components/schemas/RunID"}
                source: {type: string, description: A scenario in YAML.}
      responses:
        "200":
          description: The run.
          content: {application/json: {schema: {$ref: "#/components/schemas/Played"}}}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/edit:
    post:
      summary: Reads a scenario's text as an outline, after an edit if one is given
      description: >
        Nothing is kept. What the edit is not about stays as it was, byte for byte, with its comments. The answer belongs to the text
        that was sent: whoever has gone on writing meanwhile sends the edit again, with the text as it is.
      requestBody:
        required: true
        content:
          application/json:
            example: {source: "title: My first scenario\nsteps:\n  - timeout: N-1\n", edit: {do: title, text: An election}}
            schema:
              type: object
              additionalProperties: false
              required: [source]
              properties:
                source: {type: string, description: A scenario in YAML.}
                edit:
                  type: object
                  additionalProperties: false
                  required: [do]
                  properties:
                    do:
                      enum: [title, about, sectionTitle, prose, begin, join, remove, expect, step, section]
                      description: >
                        title, about, sectionTitle, prose: it becomes the text. begin: a section called by the text begins at the step,
                        and what follows belongs to it. join: the section's steps follow on those of the one before, and its words go.
                        remove: the step goes. expect: a step behind it expects what is so there. step: the text, a step as a file has
                        it, becomes the step, and those from there on follow it; one that is wrong or cannot be played there is rejected.
                        section: a section called by the text begins behind the section, the first one if there is none.
                    section: {type: integer, minimum: 0, description: "Of the outline's, from 0."}
                    step: {type: integer, minimum: 0, description: "Of the section's, from 0."}
                    text: {type: string, description: "Empty: about and prose are taken away."}
      responses:
        "200":
          description: The text, and its outline.
          content: {application/json: {schema: {$ref: "#/components/schemas/Edited"}}}
        "400": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
        "503": {$ref: "#/components/responses/Problem"}
  /api/qr.svg:
    get:
      summary: The QR code of an address of this server
      parameters:
        - {name: text, in: query, required: true, schema: {type: string, format: uri, maxLength: 300}}
      responses:
        "200": {description: "The code, black on white.", content: {image/svg+xml: {schema: {type: string}}}}
        "400": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/TooMany"}
components:
  parameters:
    session: {name: id, in: path, required: true, schema: {type: string}}
    class: {name: code, in: path, required: true, schema: {type: string}, description: "The class's code, in large or small letters, with spaces or hyphens or without."}
  securitySchemes:
    key: {type: http, scheme: bearer, description: "A session's key; that of a view link may only read. Or that of a class's teacher."}
  responses:
    Problem:
      description: What is wrong, and the way out.
      content:
        application/json:
          schema:
            type: object
            required: [error]
            properties:
              error:
                type: object
                required: [code, message]
                properties:
                  code: {enum: [refused, stale, rights, rate, limit, frame, not-found, broken]}
                  message: {type: string}
                  at:
                    type: object
                    description: The place of a scenario's first mistake.
                    required: [file, line, column]
                    properties: {file: {type: string}, line: {type: integer}, column: {type: integer}}
    TooMany:
      description: The visitor's address has asked too often, or has too many live sessions. The body is as of every problem.
      headers:
        Retry-After: {description: "Seconds to wait, if it is about requests.", schema: {type: integer}}
  schemas:
    Code: {type: string, pattern: "^[BCDFGHJKMNPQRSTVWXZ]{6}$"}
    Door: {enum: [open, ask, closed], default: open, description: "ask: who comes waits until the teacher lets them in."}
    Payload:
      type: string
      pattern: "^[A-Za-z0-9_-]*$"
      description: >
        A shared run, packed for an address: /#/r/PAYLOAD opens it. Its first character is the version of the packing, which
        opens for ever (server/link/doc.go has the table). It holds the configuration, the actions, the event to look at, the engine's
        version and a digest of what happened.
    RunID:
      type: string
      description: "The id of a run that this server keeps: /s/ID opens it. 16 lower-case letters and digits, made from the payload."
    Result:
      type: object
      required: [section, step, seq, text, held]
      description: An expectation that was looked at, as PROTOCOL.md describes it.
      properties: {section: {type: integer}, step: {type: integer}, seq: {type: integer}, text: {type: string}, held: {type: boolean}, why: {type: string}}
    Asked:
      type: object
      required: [section, step, seq]
      description: A question that a run has come to, as PROTOCOL.md describes it.
      properties: {section: {type: integer}, step: {type: integer}, seq: {type: integer}, message: {type: integer}}
    SearchMoves:
      type: object
      description: How often each thing may happen, 0 to 15 times.
      additionalProperties: false
      properties:
        timeouts: {type: integer, description: Election timers that run out.}
        heartbeats: {type: integer}
        crashes: {type: integer}
        drops: {type: integer}
        duplicates: {type: integer}
        snapshots: {type: integer}
        transfers: {type: integer, description: Of leadership.}
        retries: {type: integer, description: "Requests that their client sends once more, to any server."}
        waits: {type: integer, description: "How often an election timeout passes, the shortest that there is."}
        commands: {type: array, items: {type: string}, description: "That clients ask for, in this order, each of any server."}
    SearchBounds:
      type: object
      description: "Where the search goes no further, counted from where it begins; 0 for as far as the server allows."
      additionalProperties: false
      properties:
        depth: {type: integer, description: Moves in all.}
        terms: {type: integer, description: How many later terms there may be.}
        log: {type: integer, description: "How many entries longer than the longest log one may be. No log gets longer than 64."}
        states: {type: integer}
    SearchProgress:
      type: object
      required: [depth, states, moves, new, ms, bytes]
      properties:
        depth: {type: integer, description: Up to so many moves everything was tried.}
        states: {type: integer, description: That were met.}
        moves: {type: integer, description: That were tried.}
        new: {type: array, items: {type: integer}, description: "States that were met first after one move, after two, and so on."}
        ms: {type: integer, description: "Since it began, in milliseconds."}
        bytes: {type: integer, description: "Of memory that it has, about."}
        id: {type: string, description: "Of the search, by which it can be paused; only while it is under way."}
        paused: {type: boolean, description: Left out if it goes on.}
        chance: {type: boolean, description: "Everything comes to no end, and the search has gone on by chance; left out if it has not."}
    SearchAnswer:
      description: What came of a search.
      allOf:
        - {$ref: "#/components/schemas/SearchProgress"}
        - type: object
          required: [cut, says]
          properties:
            ended: {enum: [depth, time, memory, pause], description: "Why there is more to try; left out if there is nothing more within the bounds."}
            cut: {type: boolean, description: There is more behind the bounds of terms or logs.}
            says: {type: string, description: "The question and its answer, with the bounds, in words."}
            found: {$ref: "#/components/schemas/SearchFound"}
            others: {type: array, items: {$ref: "#/components/schemas/SearchFound"}, description: "Other ways that are as short, at most nine; left out if there are none."}
    SearchFound:
      type: object
      description: A shortest way there, or one of which nothing can be left out if it was found by chance; left out if there is none.
      required: [goal, moves, phases, needs, spare, actions, at, link]
      properties:
        goal: {type: string, description: What happens.}
        moves: {type: integer, description: That it takes.}
        phases:
          type: array
          description: What so many moves come to, one after the other.
          items: {type: object, required: [title, moves], properties: {title: {type: string}, moves: {type: integer}}}
        needs: {type: array, items: {type: string}, description: "For each move, why it cannot be left out."}
        spare: {type: boolean, description: "One can: the time was up before that was tried."}
        actions:
          type: array
          description: The moves, and before those of each phase one that begins its section.
          items:
            type: object
            required: [action, length]
            properties:
              action: {type: object, description: "As the frame act has it, see PROTOCOL.md."}
              length: {type: integer, description: The run has so many events after it.}
        at: {type: integer, description: The event at which it happens.}
        link: {$ref: "#/components/schemas/Payload"}
    Attempt:
      type: object
      required: [start, parts, acts, actions]
      description: "What came of an attempt at the scenario's challenge, as PROTOCOL.md describes it."
      properties:
        start: {type: integer}
        parts: {type: array, items: {type: array, items: {type: integer}}}
        acts: {type: array, items: {type: object, required: [seq, do], properties: {seq: {type: integer}, do: {type: string}}}}
        actions: {type: integer}
        solved: {type: integer}
        stars: {type: integer}
        against: {type: integer}
        why: {type: string}
    Violation:
      type: object
      required: [invariant, section, event, nodes, text]
      properties:
        invariant: {type: string}
        section: {type: string}
        event: {type: integer}
        nodes: {type: array, items: {type: integer}}
        asked: {type: array, items: {type: integer}, description: "The events at which clients asked what contradicts itself, if it is about that."}
        text: {type: string}
        edit: {type: integer, description: "The edit, or the wiping of a disk, that came before."}
    Warning:
      type: object
      description: A lemma of the proof that the invariants hold, and how it first did not hold. Nothing is broken yet.
      required: [lemma, section, event, nodes, text]
      properties:
        lemma: {type: string}
        section: {type: string}
        event: {type: integer}
        nodes: {type: array, items: {type: integer}}
        text: {type: string}
        edit: {type: integer, description: "The edit, or the wiping of a disk, that came before."}
    Difference:
      type: object
      required: [engine, event, last, text]
      description: Where a run comes out otherwise than it did when it was shared or kept. It is played as this engine does.
      properties:
        engine: {type: string, description: The version of the engine that made it.}
        event: {type: integer, description: "The first event that is another one; 0 if it cannot be told whether there is one."}
        last: {type: integer, description: "It may also be one of those up to here."}
        action: {type: integer, description: "The action that is no longer possible, counted from 1: the run ends before it."}
        text: {type: string, description: "All of it, and why, in words."}
    Played:
      type: object
      required: [engine, config, scenario, events, cursor, differs, results, asked, attempt, failures, violations, warnings, steps, table, mistakes]
      properties:
        engine: {type: string}
        config:
          description: "Complete; null if the scenario's text has mistakes."
          oneOf: [{$ref: "#/components/schemas/Config"}, {type: "null"}]
        scenario:
          description: The scenario whose words belong to the run, if it has one.
          oneOf: [{$ref: "#/components/schemas/Scenario"}, {type: "null"}]
        events: {type: array, items: {type: object}, description: "All of them, as PROTOCOL.md has them."}
        cursor: {type: integer, description: "The event to look at: the link's, or the last one."}
        differs:
          description: "Where it comes out otherwise than it was shared; null if it does not."
          oneOf: [{$ref: "#/components/schemas/Difference"}, {type: "null"}]
        results: {type: array, items: {$ref: "#/components/schemas/Result"}, description: "Of the scenario, if the run does what its steps do."}
        asked: {type: array, items: {$ref: "#/components/schemas/Asked"}, description: "Of the scenario, if the run does what its steps do."}
        attempt:
          description: "At the scenario's challenge; null if the run does not go on from its start."
          oneOf: [{$ref: "#/components/schemas/Attempt"}, {type: "null"}]
        failures: {type: array, items: {type: string}, description: "What did not come as the scenario says, also if a mistake ends the run later."}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}}
        warnings: {type: array, items: {$ref: "#/components/schemas/Warning"}}
        steps:
          type: array
          description: Of a scenario that was played, in order. A section's own beginning is its step 0.
          items:
            type: object
            required: [section, step, line, column, seq]
            properties:
              section: {type: integer}
              step: {type: integer}
              line: {type: integer, description: "Where it is written, 0 if nowhere."}
              column: {type: integer}
              seq: {type: integer, description: The run has so many events after it.}
        table: {type: string, description: "Its trace tables, as text; of a run that is too long for an export as text, a line that says so."}
        mistakes:
          type: array
          items: {type: object, required: [line, column, text], properties: {line: {type: integer}, column: {type: integer}, text: {type: string}}}
        link: {$ref: "#/components/schemas/Payload"}
    Words:
      description: A text of a scenario; null if it has none.
      oneOf:
        - type: object
          required: [value, locked]
          properties:
            value: {type: string}
            locked: {type: string, description: "Why no edit can change it, empty if one can."}
        - {type: "null"}
    Edited:
      type: object
      required: [source, outline]
      properties:
        source: {type: string}
        outline:
          description: "Null if the text is no YAML: /api/play says what is wrong."
          oneOf:
            - type: "null"
            - type: object
              required: [title, about, sections, keys, comments]
              properties:
                title: {$ref: "#/components/schemas/Words"}
                about: {$ref: "#/components/schemas/Words"}
                sections:
                  type: array
                  items:
                    type: object
                    required: [before, title, prose, steps, begin, join]
                    properties:
                      before: {type: boolean, description: "The steps before the first section, which have no words."}
                      title: {$ref: "#/components/schemas/Words"}
                      prose: {$ref: "#/components/schemas/Words"}
                      begin: {type: string, description: "Why no section can begin in it, empty if one can."}
                      join: {type: string, description: "Why it cannot be joined with the one before, empty if it can."}
                      steps:
                        type: array
                        items:
                          type: object
                          required: [text, remark, from, to]
                          properties:
                            text: {type: string, description: "As it is written, without its dash."}
                            remark: {type: string, description: The comment at its end.}
                            from: {type: integer, description: "Its first line, from 1."}
                            to: {type: integer, description: Its last line.}
                keys:
                  type: array
                  description: "Where the text has keys: line, first and last column, in characters, from 1."
                  items: {type: array, items: {type: integer}, minItems: 3, maxItems: 3}
                comments:
                  type: array
                  description: "Where comments begin that reach to the line's end: line and column."
                  items: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}
    Config:
      type: object
      additionalProperties: false
      description: What a run starts from. In a request every part can be left out.
      properties:
        nodes: {type: integer, minimum: 1, maximum: 15, default: 3}
        engine: {type: string, description: "The version of the engine whose profiles and defaults are meant; the newest if it is left out."}
        profile: {enum: [paper, production, raftengine], default: paper}
        rules: {type: object, additionalProperties: {type: boolean}, description: Overrides of the profile's rules.}
        maxEntries: {type: integer, minimum: 1, maximum: 1000, description: The most entries in one AppendEntries.}
        snapshotAfter: {type: integer, minimum: 0, maximum: 10000, description: "With more entries in its log than this a server takes a snapshot; 0: only when it is told to."}
        chunkSize: {type: integer, minimum: 1, maximum: 1000, description: "The most keys of the state machine in one chunk of a snapshot, with the rule chunkedSnapshots."}
        clockDrift: {type: integer, minimum: 0, maximum: 900, description: By how many thousandths a clock may go wrong before a lease is no longer safe.}
        maxSessions: {type: integer, minimum: 1, maximum: 1000, description: "The most clients that have a session at a time, with the rule sessions."}
        timers:
          type: object
          additionalProperties: false
          properties:
            running: {type: boolean, default: false}
            election: {type: array, items: {type: integer}, minItems: 2, maxItems: 2, default: [150, 300]}
            heartbeat: {type: integer, default: 50}
        links:
          type: object
          additionalProperties: false
          properties:
            latency: {type: array, items: {type: integer}, minItems: 2, maxItems: 2, default: [5, 15]}
            loss: {type: integer, minimum: 0, maximum: 1000, default: 0, description: Of a thousand messages.}
            duplicate: {type: integer, minimum: 0, maximum: 1000, default: 0, description: Of a thousand messages.}
            reorder: {type: boolean, default: false}
        each:
          type: object
          description: "What single nodes have of their own, by their names: N-2."
          additionalProperties: {$ref: "#/components/schemas/Own"}
        clients:
          type: object
          additionalProperties: false
          properties:
            count: {type: integer, minimum: 1, maximum: 5, default: 1}
            patience:
              type: integer
              minimum: 0
              maximum: 60000
              default: 0
              description: >
                After how many milliseconds without an answer a client asks the next node, while timers run; it also follows redirects
                then. 0: it does only what an action says.
        disk:
          type: object
          additionalProperties: false
          properties:
            steps: {type: boolean, default: false, description: "What a server writes waits until it is flushed, and is lost in a crash before."}
            latency: {type: array, items: {type: integer}, minItems: 2, maxItems: 2, default: [1, 10], description: "How many milliseconds a flush takes, while timers run."}
        sending: {enum: [immediate, held], default: immediate}
        implementation: {enum: [raftplay], default: raftplay, description: Who plays the servers.}
        seed: {type: integer, minimum: 0, default: 1}
    Own:
      type: object
      additionalProperties: false
      description: What one node has of its own, in a configuration and in the action "set". What is left out is as for the others.
      properties:
        rules: {type: object, additionalProperties: {type: boolean}}
        maxEntries: {type: integer, minimum: 1, maximum: 1000, description: The most entries in one AppendEntries.}
        snapshotAfter: {type: integer, minimum: 0, maximum: 10000, description: "With more entries in its log than this a server takes a snapshot; 0: only when it is told to."}
        chunkSize: {type: integer, minimum: 1, maximum: 1000, description: "The most keys of the state machine in one chunk of a snapshot, with the rule chunkedSnapshots."}
        clockDrift: {type: integer, minimum: 0, maximum: 900, description: By how many thousandths a clock may go wrong before a lease is no longer safe.}
        maxSessions: {type: integer, minimum: 1, maximum: 1000, description: "The most clients that have a session at a time, with the rule sessions."}
        election: {type: array, items: {type: integer}, minItems: 2, maxItems: 2}
        heartbeat: {type: integer, minimum: 1, maximum: 60000}
        clock: {type: integer, minimum: 100, maximum: 10000, default: 1000, description: "How fast its clock goes, in thousandths of the others'."}
    MarkdownNode:
      type: object
      description: A block or an inline element of parsed Markdown (CommonMark with tables, without raw HTML or images).
      required: [kind]
      properties:
        kind: {enum: [paragraph, heading, codeBlock, quote, bulletList, orderedList, item, divider, table, row, cell, text, code, emphasis, strong, link, lineBreak]}
        text: {type: string, description: "The content of a text, code or codeBlock node. It is plain text, not HTML."}
        url: {type: string, description: "The target of a link. Its scheme is http, https or mailto."}
        level: {type: integer, minimum: 1, maximum: 6, description: The level of a heading.}
        start: {type: integer, default: 0, description: The first number of an orderedList.}
        children: {type: array, items: {$ref: "#/components/schemas/MarkdownNode"}, description: "The nested nodes. The first row of a table is its header."}
    ScenarioHead:
      type: object
      required: [name, title, about, tags, nodes, profile]
      properties:
        name: {type: string}
        title: {type: string}
        about: {type: string, description: Markdown.}
        markdown:
          type: object
          description: Maps each Markdown text in this object to its blocks. A text that is a single paragraph without markup has no entry.
          additionalProperties: {type: array, items: {$ref: "#/components/schemas/MarkdownNode"}}
        tags: {type: array, items: {type: string}}
        nodes: {type: integer}
        profile: {type: string}
        path: {type: integer, description: "Its place among the lessons, from 1; left out if it is none."}
    Scenario:
      allOf:
        - {$ref: "#/components/schemas/ScenarioHead"}
        - type: object
          required: [sections]
          properties:
            source: {type: string, description: The file; not in a welcome frame.}
            next: {type: string, description: "The name of the lesson, or the challenge, that follows; left out if none does."}
            sections:
              type: array
              items:
                type: object
                required: [title, prose, uses, tests, steps]
                properties:
                  title: {type: string}
                  prose: {type: string, description: Markdown.}
                  uses: {type: array, items: {type: string}}
                  tests: {type: array, items: {type: string}}
                  steps:
                    type: array
                    items:
                      type: object
                      required: [text, expect]
                      properties:
                        text: {type: string}
                        expect: {type: boolean}
                        question: {type: object, description: "Asked before the next step is played, as PROTOCOL.md describes it."}
            find:
              type: object
              description: "What goes wrong in it, as a question to the search: an invariant that it breaks, or what the lack of a rule costs; left out if nothing does."
              required: [goal, moves, bounds]
              properties: {goal: {type: string}, moves: {$ref: "#/components/schemas/SearchMoves"}, bounds: {$ref: "#/components/schemas/SearchBounds"}}
            challenge: {type: object, description: "To be solved from where the steps end, as PROTOCOL.md describes it; left out if there is none."}
    Branch:
      type: object
      required: [id, name, parent, at, length, violations, warnings, last]
      properties:
        id: {type: integer}
        name: {type: string}
        parent: {type: integer, description: 0 for the first branch.}
        at: {type: integer, description: Events shared with the parent.}
        length: {type: integer, description: "Events, with the shared ones."}
        last: {type: boolean, description: The branch that was acted on last.}
        config: {$ref: "#/components/schemas/Config", description: Left out unless the branch has rules of its own.}
        stopped: {type: string, description: "Which action of its parent was not possible under these rules, and why; left out if all were."}
        script:
          type: object
          required: [section, step, done, seq, results]
          properties:
            section: {type: integer}
            step: {type: integer}
            done: {type: boolean}
            seq: {type: integer, description: The run had so many events after this step.}
            results: {type: array, items: {$ref: "#/components/schemas/Result"}}
            asked: {type: array, items: {$ref: "#/components/schemas/Asked"}}
        attempt: {$ref: "#/components/schemas/Attempt"}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}}
        warnings: {type: array, items: {$ref: "#/components/schemas/Warning"}}
        unjudged: {type: integer, description: "The event from which on it is not known whether what clients were told is linearizable, because too much happened at once; left out if it is known."}
        differs:
          type: object
          description: Where the run comes out otherwise than it did when it was shared or kept; left out if it does not.
          required: [engine, event, last, text]
          properties: {engine: {type: string}, event: {type: integer}, last: {type: integer}, text: {type: string}}
    Vocabulary:
      type: object
      required: [engine, notes, rules, profiles, invariants, lemmas, messages, limits]
      properties:
        engine: {type: string}
        notes:
          type: object
          additionalProperties: {type: object, properties: {name: {type: string}, text: {type: string}, section: {type: string}}}
        rules:
          type: array
          items: {type: object, properties: {name: {type: string}, kind: {enum: [safety, liveness, optimisation, exactly-once, dialect]}, section: {type: string}, does: {type: string}, without: {type: string}}}
        profiles:
          type: array
          items: {type: object, properties: {name: {type: string}, about: {type: string}, rules: {type: object, additionalProperties: {type: boolean}}, sizes: {type: object, additionalProperties: {type: integer}, description: "The numbers that the protocol goes by, by their names in Config."}}}
        invariants:
          type: array
          items: {type: object, properties: {name: {type: string}, section: {type: string}, statement: {type: string}}}
        lemmas:
          type: array
          description: What the proof of the invariants rests on.
          items: {type: object, properties: {name: {type: string}, section: {type: string}, statement: {type: string}}}
        messages:
          type: array
          description: In the order of their numbers, from 1.
          items: {type: object, properties: {code: {type: string}, name: {type: string}}}
        limits: {type: object, additionalProperties: {type: number}}
