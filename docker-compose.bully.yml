# The lab sheet's Bully election, with ten members. See docs/deploy/docker.md.
#
#   docker compose -f docker-compose.yml -f docker-compose.bully.yml up --force-recreate
#   docker compose kill p10
#   docker compose --profile ten down
#
# A plain `down` leaves the members from p6 on, but removes their network. That is the reason for --force-recreate.

x-sheet: &sheet
  environment:
    CLUSTER: "1=kmc@kmc:4100,2=mit@mit:4100,3=tapmi@tapmi:4100,4=sols@sols:4100,5=master@master:4100,6=p6@p6:4100,7=p7@p7:4100,8=p8@p8:4100,9=p9@p9:4100,10=p10@p10:4100,101=mobile:device@mobile:4100,102=laptop:device@laptop:4100,103=ledger:ledger@ledger:4100"
    ELECTION: bully
    MODE: classic
    # On the sheet, only process 5 notices the crash. So no election starts by itself.
    ELECTION_BEGINS: manual
    ELECTION_OK_MIN_MS: "800"
    MUTEX: "off"
    # Each start begins in term 1. With shared state, the ledger would take the default cluster's next tokens for stale ones.
    STATE_DIR: /var/lib/lockstep/bully

services:
  key: *sheet
  kmc: *sheet
  mit: *sheet
  tapmi: *sheet
  sols: *sheet
  master: *sheet
  # Without its profiles, a service always starts.
  p6: {<<: *sheet, profiles: !reset []}
  p7: {<<: *sheet, profiles: !reset []}
  p8: {<<: *sheet, profiles: !reset []}
  p9: {<<: *sheet, profiles: !reset []}
  p10: {<<: *sheet, profiles: !reset []}
  mobile: *sheet
  laptop: *sheet
  ledger: *sheet
  console: *sheet
