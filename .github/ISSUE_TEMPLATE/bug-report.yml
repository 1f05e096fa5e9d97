name: Bug report
description: Something is wrong in the simulation, a picture, a lesson or the page.
labels: [bug]
body:
  - type: textarea
    id: link
    attributes:
      label: Scenario link
      description: >-
        Pause at the moment that shows the problem, choose Share, and copy the link. It replays exactly your run.
        For a lesson or another page, paste its address. If there is no link, attach the file that you opened.
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: If Raft should have done something else, name the section of the paper if you can. Screenshots are welcome.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version and browser
      description: Help shows Whitewater’s version.
      placeholder: 1.0.0, Safari 17 on an iPhone
