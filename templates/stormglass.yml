# GitLab CI/CD component. GitLab requires it to be in templates/. Add this to a project that installs stormglass:
#   include:
#     - component: $CI_SERVER_FQDN/GROUP/stormglass/stormglass@0.12.0   (GROUP: the group that hosts this project)
# Parallel jobs each run a part of the seeds. A last job merges their results into the test report of the
# merge request, and keeps the repro files and HTML reports.
spec:
  inputs:
    arguments:
      description: 'Arguments of `stormglass run`, such as "--seeds 200". They are split at spaces. --reporter adds formats to those that the component always writes.'
      default: ''
    shards:
      description: Jobs that run in parallel, each on a part of the seeds.
      type: number
      default: 1
    stage:
      description: The stage of all jobs.
      default: test
    image:
      description: An image with Node 26.10 or newer.
      default: node:26
    install:
      description: The command that installs the packages of the project.
      default: npm ci
    out:
      description: Folder for results, reports and repro files, inside the project. GitLab keeps no other files.
      default: stormglass-out
---
stormglass:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  parallel: $[[ inputs.shards ]]
  variables:
    STORMGLASS_ARGUMENTS: $[[ inputs.arguments ]]
  script:
    # GitLab would only warn, and the report would find no results.
    - |
      node -e '
        const [out] = process.argv.slice(1);
        if (path.relative(".", out).split(path.sep)[0] === "..") {
          console.error(`The folder ${out} is outside the project, where GitLab keeps no artifacts. Set "out" to a folder inside it.`);
          process.exit(2);
        }' -- "$[[ inputs.out ]]"
    - $[[ inputs.install ]]
    - |
      for word in $STORMGLASS_ARGUMENTS; do
        case ${word%%=*} in --out | --shard) echo "$word in \"arguments\" has no effect. Set the input \"out\" or \"shards\"." >&2 ;; esac
      done
    # Of a repeated option, the last value counts. So the user's reporters join the lists of both jobs.
    - &more-reporters |
      more=$(printf ' %s' $STORMGLASS_ARGUMENTS | sed -nE "s/.* --reporter[ =][\"']?([^ \"']+).*/,\1/p")
    - part="${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}"
    - npx --no-install stormglass run $STORMGLASS_ARGUMENTS --shard "$part" --reporter "terminal,html$more" --out "$[[ inputs.out ]]/${CI_NODE_INDEX:-1}"
  artifacts:
    when: always
    paths:
      - $[[ inputs.out ]]/

stormglass-report:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  needs: [stormglass]
  when: always
  variables:
    STORMGLASS_ARGUMENTS: $[[ inputs.arguments ]]
  script:
    - $[[ inputs.install ]]
    - *more-reporters
    - npx --no-install stormglass report "$[[ inputs.out ]]" --reporter "terminal,junit,markdown,html$more" --out "$[[ inputs.out ]]"
  artifacts:
    when: always
    expose_as: Stormglass
    paths:
      - $[[ inputs.out ]]/
    reports:
      junit: $[[ inputs.out ]]/junit.xml
