// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-12eda80aeffa'
const FILES = ["/","/assets/ActionForm-B_EQHqDm.css","/assets/ActionForm-DXlrEYnx.js","/assets/Actions-OY34H_Zo.js","/assets/Actions-xfBgGsKD.css","/assets/AgreeWatch-D7efs_Xq.js","/assets/CallInDanger-B8Vu8wLn.css","/assets/CallInDanger-CU6-kaiI.js","/assets/CallReporter-DCxYKfGm.js","/assets/CallReporter-DiRiS87R.css","/assets/Cap-BEZo3Eny.js","/assets/Cap-BI1nw_q5.css","/assets/Card-j1cPSgbI.js","/assets/Cards-B4HlWihq.js","/assets/Cards-Db8BFGrS.css","/assets/Case-COACum2T.js","/assets/Case-Cu85t8ez.css","/assets/CasePage-B9jPIXse.js","/assets/CaseRows-CKtRej2L.css","/assets/CaseRows-T4sZPe6J.js","/assets/Cases-BplJ2pvR.css","/assets/Cases-CUC45GcQ.js","/assets/Certificate-D6-Njl9H.css","/assets/Certificate-DcOetgNh.js","/assets/CheckForm-CvTlee3T.css","/assets/CheckForm-b-qs_ExT.js","/assets/CheckRows-CgEf5UJZ.css","/assets/CheckRows-DFyO9eGv.js","/assets/Checks-iYPaFj8X.js","/assets/Colleague-BTr5dfnD.js","/assets/Colleague-CbCwNTDv.css","/assets/Course-CkVsyRQa.css","/assets/Course-DsKW7-_8.js","/assets/Decide-CCAtG37d.js","/assets/Decide-eMAMXkIa.css","/assets/Decided-8paQ5UB_.js","/assets/Diary-Cmgs4s0j.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-D6Rz2pPU.js","/assets/Earlier-BmX5vFw-.css","/assets/Earlier-rexplY36.js","/assets/Emergency-DA5nc0pb.js","/assets/Emergency-DBZHMRFb.css","/assets/End-CzbvAaRn.js","/assets/Ended-BmdueUGI.css","/assets/Ended-Dqpr3AGD.js","/assets/Entries-BV8IPuEA.css","/assets/Entries-CDL3q3zV.js","/assets/Entry-C4uziQQb.css","/assets/Entry-cZx9gkue.js","/assets/Errand-B_5EOjJg.css","/assets/Errand-DaLd0c53.js","/assets/Errands-BjPrJ3vp.js","/assets/Errands-CD1DDeYS.css","/assets/Finder-DZFlujGU.js","/assets/Finder-DysyARyX.css","/assets/Frame-B5ko7N8C.js","/assets/Frame-BuT4aHHh.css","/assets/Hearing-BeCSawhN.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-CfujkkSa.js","/assets/Household-CwKaDrxs.js","/assets/Household-xjD8jb2o.css","/assets/Households-CItV33zN.js","/assets/Item-Cefo0R03.css","/assets/Item-NCUrzB-k.js","/assets/Kept-1PA2r_QM.css","/assets/Kept-Ca7E1Csm.js","/assets/Listing-CPSVIqQm.css","/assets/Listing-_pXeugm6.js","/assets/Loop-BWrH8iCz.js","/assets/Loop-FgunV0af.css","/assets/MarkPlace-CGaZGwd6.js","/assets/MarkPlace-CUtWdlTX.css","/assets/Me-B8RdO1hB.js","/assets/Me-BRgCyRV2.css","/assets/Merged-Ck3lVFaM.js","/assets/Merged-DaloY5Tq.css","/assets/Messages-C7aEIXcm.css","/assets/Messages-CY6P0A8D.js","/assets/Near-BN4hi63m.js","/assets/Notifications-Bt2MH6zr.js","/assets/Notifications-faL_Avk2.css","/assets/Offers-BMAPhNGj.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-Dlc5-Olv.js","/assets/OrderPage-DMXlZor0.js","/assets/Orders-BtOMA8bQ.css","/assets/Orders-CPRHyaqe.js","/assets/Orders-Cmq8HvtQ.css","/assets/Orders-FL6C8pWg.js","/assets/Origin-D9vfJ5uI.js","/assets/OwnData-CVfpkLrp.css","/assets/OwnData-DUfAHk3s.js","/assets/PageFrame-BTi9c5Jb.js","/assets/Parts-BjNzvd61.js","/assets/Parts-DuqkAZYf.css","/assets/Person-JKmT_uuV.js","/assets/PhoneSteps-BY5IEEFa.css","/assets/PhoneSteps-Cly7ACgb.js","/assets/Photos-BAYwoxe3.css","/assets/Photos-COw0uUHV.js","/assets/PickField-Dpa66Jc5.js","/assets/PickField-DvgXriuG.css","/assets/Pictures-BD8NpLIg.css","/assets/Pictures-DDxnHAn8.js","/assets/PlaceField-By_CoGpp.js","/assets/PlaceField-gJVipQh0.css","/assets/QrCode-C-5pXC3Q.js","/assets/Records-MOhXKC3E.js","/assets/Replies-Bu4UqOJl.css","/assets/Replies-DyhrWYnt.js","/assets/ReplyList-BSOcIhu5.css","/assets/ReplyList-Bh3KDlBp.js","/assets/Report-C1Q9QCVc.js","/assets/Report-DV6EZCwT.css","/assets/ReporterForm-BBnigNuu.js","/assets/ReporterForm-DXvG2LQi.css","/assets/Row-CuBdcu5u.css","/assets/Row-wEUY4Wip.js","/assets/Seal--7AUQHIy.css","/assets/Seal-C5jHQfZ3.js","/assets/SearchField-CuKhJbvh.css","/assets/SearchField-DHbxuozm.js","/assets/Sheet-Dm-do0dR.css","/assets/Sheet-fws4iqmr.js","/assets/Speaker-BKrvt5xy.css","/assets/Speaker-BZetQe53.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-Cfporiy6.js","/assets/Today-B8RrIM_r.js","/assets/Today-CIenuS3K.css","/assets/Topic-CwWdamyB.css","/assets/Topic-DwJZUM5l.js","/assets/Unmerge-N-NgsA9k.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Volunteers-aubXtcO5.js","/assets/Vote-Beos1ypf.js","/assets/Vote-D0DUS9oc.css","/assets/Waiting-CxTD6VVA.css","/assets/Waiting-vJCUNos4.js","/assets/WatchPage-B0YLrBZn.js","/assets/Watches-BTRWd9PE.css","/assets/Watches-DnKCiuNj.js","/assets/actions-RQojaiiG.js","/assets/address-BEdJDLE3.js","/assets/ballots-CbbfRRGL.js","/assets/check-Bcq9ExJN.js","/assets/choice-8VpebRlb.js","/assets/course-Dy2wjkY9.js","/assets/danger-BQDnf441.js","/assets/day-DsqteJjQ.js","/assets/download-C6wrhkK6.js","/assets/draft-B17dlZOK.js","/assets/dwellers-BP9L__sf.js","/assets/en-BfmuC25a.js","/assets/errand-XF6aMvQw.js","/assets/index-DLkK1JYd.js","/assets/index-DPqYg-Bq.css","/assets/keptPictures-bKbvbq2N.js","/assets/limits-LRMzIWPY.js","/assets/listings-BmMomehZ.js","/assets/names-CLwt2k6x.js","/assets/open-BLaV2guN.js","/assets/pageClass-C2v7h0Em.js","/assets/photo-BCE3N1Kd.js","/assets/place-AFvBzHZw.js","/assets/placeMap-Dj4lR3hA.js","/assets/prefill-BV35G-HZ.js","/assets/redaction-DqBPDUX4.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-3BSm6kxi.js","/assets/step-BFZgBrju.js","/assets/steps-BQ84TPEU.js","/assets/stored-BYqSjBZE.js","/assets/stored-CK8kPWen.js","/assets/time-CrWYJwr5.js","/assets/times-HoxzvSPs.js","/assets/title-COB5SG-G.js","/assets/words-BWcNHA1Z.js","/assets/words-BuzQ0rBZ.js","/assets/words-C0aQffGl.js","/assets/words-CL55unpb.js","/assets/words-CYoK1Mv5.js","/assets/words-CZiB31lw.js","/assets/words-Cgp-MHH0.js","/assets/words-DHxjSIWb.js","/assets/words-D_vIR7g-.js","/icon.svg","/manifest.webmanifest"]

self.addEventListener('install', event => {
  // `reload` goes past the HTTP cache: an old index.html would name files that are gone.
  event.waitUntil(
    caches.open(CACHE).then(cache => cache.addAll(FILES.map(file => new Request(file, { cache: 'reload' })))),
  )
})

// Said by a page that has just begun.
self.addEventListener('message', () => self.skipWaiting())

self.addEventListener('activate', event => {
  // The page of the first visit needs these files too, and may stay open all day.
  event.waitUntil(self.clients.claim())
  event.waitUntil(
    caches.keys().then(names => Promise.all(names.filter(name => name !== CACHE).map(name => caches.delete(name)))),
  )
})

self.addEventListener('fetch', event => {
  const { method, mode, url } = event.request
  const { origin, pathname } = new URL(url)
  if (method !== 'GET' || origin !== location.origin || /^\/(api|public)(\/|$)/.test(pathname)) return
  event.respondWith(kept(mode === 'navigate' ? '/' : event.request).then(found => found ?? fetch(event.request)))
})

/** Find a file. A phone can clear or lose this storage: then the network has it. */
const kept = wanted =>
  caches
    .open(CACHE)
    .then(cache => cache.match(wanted))
    .catch(() => undefined)
