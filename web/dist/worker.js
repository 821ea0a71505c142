// What the phone needs to start without a network. It never touches /api/: what a person has reported is
// kept by the outbox in the page, and answers of the API are nobody's to keep. The public site is made by the server.
const CACHE = 'qiaotou-41c9a508b649'
const FILES = ["/","/assets/ActionForm-B_EQHqDm.css","/assets/ActionForm-GySpZj3m.js","/assets/Actions-CYhToVFf.js","/assets/Actions-xfBgGsKD.css","/assets/AgreeWatch-R3g3wi5m.js","/assets/CallInDanger-B8Vu8wLn.css","/assets/CallInDanger-C58z2LbJ.js","/assets/CallReporter-7GPQPYA6.js","/assets/CallReporter-Cw1I8rHo.css","/assets/Cap-BI1nw_q5.css","/assets/Cap-BQ3hvg38.js","/assets/Card-B5QYxEuu.js","/assets/Cards-Cw93f3KJ.js","/assets/Cards-Db8BFGrS.css","/assets/Case-D-3mINWz.js","/assets/Case-sSE82LGK.css","/assets/CasePage-BAw8hU_f.js","/assets/CaseRows-CKtRej2L.css","/assets/CaseRows-CqE97guV.js","/assets/Cases-BplJ2pvR.css","/assets/Cases-h01QQhfo.js","/assets/Certificate-D6-Njl9H.css","/assets/Certificate-s5biwGhD.js","/assets/CheckForm-B27Uve-d.css","/assets/CheckForm-dEwITL35.js","/assets/CheckRows-CgEf5UJZ.css","/assets/CheckRows-Di8RY0Pi.js","/assets/Checks-CCcC5mEZ.js","/assets/Colleague-CQCLh1tN.js","/assets/Colleague-CbCwNTDv.css","/assets/Course-CkVsyRQa.css","/assets/Course-DqSN1UYs.js","/assets/Decide-eMAMXkIa.css","/assets/Decide-neSTMl7Q.js","/assets/Decided-Bh8gA-Jv.js","/assets/Diary-C6pQfQg9.js","/assets/DoubtedSubjects-BLJILpUE.css","/assets/DoubtedSubjects-ExnjbZAh.js","/assets/Earlier-BDKfgijk.js","/assets/Earlier-BmX5vFw-.css","/assets/Emergency-BRLQQgbE.js","/assets/Emergency-C-nTp_di.css","/assets/End-DrH213Xr.js","/assets/Ended-BmdueUGI.css","/assets/Ended-_fJIgkBR.js","/assets/Entries-BV8IPuEA.css","/assets/Entries-DQ3FqPpD.js","/assets/Entry-DD4JRHdw.js","/assets/Entry-DfWZ5eSS.css","/assets/Errand-B8Ezg0Y5.css","/assets/Errand-DAYrj71D.js","/assets/Errands-C6iw2O-z.js","/assets/Errands-DPfAQU8k.css","/assets/Finder-CgFlA8tQ.js","/assets/Finder-DysyARyX.css","/assets/Frame-BCTL7R-F.js","/assets/Frame-BuT4aHHh.css","/assets/Hearing-BxaRfo9J.js","/assets/Hearing-Dq_Vo2_g.css","/assets/Home-CaZdmqPc.js","/assets/Household-a7tn5Wbz.js","/assets/Household-xjD8jb2o.css","/assets/Households-D9t-5XPo.js","/assets/Item-CGRDClrV.js","/assets/Item-Cefo0R03.css","/assets/Kept-1PA2r_QM.css","/assets/Kept-DQPakhYQ.js","/assets/Listing-CPSVIqQm.css","/assets/Listing-xuSBZUJ5.js","/assets/Loop-BbIXuXLP.js","/assets/Loop-FgunV0af.css","/assets/MarkPlace-CUtWdlTX.css","/assets/MarkPlace-DjeBVHyD.js","/assets/Me-BRgCyRV2.css","/assets/Me-BV8V1izS.js","/assets/Merged-DaloY5Tq.css","/assets/Merged-zcT-ZYxq.js","/assets/Messages-C7aEIXcm.css","/assets/Messages-pPijHBeW.js","/assets/Near-lWXGtgSn.js","/assets/Notifications-X2VjwzAm.js","/assets/Notifications-faL_Avk2.css","/assets/Offers-PAp-MFMW.js","/assets/OnMap-B5LMeU3F.css","/assets/OnMap-zGvs5GG_.js","/assets/OrderPage-CxoIrljK.js","/assets/Orders-BtOMA8bQ.css","/assets/Orders-Cmq8HvtQ.css","/assets/Orders-D5pIoEPY.js","/assets/Orders-DK_HRr6B.js","/assets/Origin-CoV0Ae1R.js","/assets/OwnData-C2UFbd5L.js","/assets/OwnData-CVfpkLrp.css","/assets/PageFrame-LIeSM-Jx.js","/assets/Parts-D1vzLT3t.js","/assets/Parts-DuqkAZYf.css","/assets/Person-Dtda7y5d.js","/assets/PhoneSteps-BPu_mni_.js","/assets/PhoneSteps-DyYfaJRT.css","/assets/Photos-BAYwoxe3.css","/assets/Photos-CbRiWFnh.js","/assets/PickField-CYdrb0y4.js","/assets/PickField-DvgXriuG.css","/assets/Pictures-BD8NpLIg.css","/assets/Pictures-Dc6Uilj0.js","/assets/PlaceField-BzH346_a.js","/assets/PlaceField-gJVipQh0.css","/assets/QrCode-CZ8-Jyvg.js","/assets/Records-lPHBNvXa.js","/assets/Replies-BibYjY0z.js","/assets/Replies-Bu4UqOJl.css","/assets/ReplyList-BSOcIhu5.css","/assets/ReplyList-KC0Usdh6.js","/assets/Report-BmJsH2Mf.css","/assets/Report-CSMHHQSi.js","/assets/ReporterForm-BWJUKo0y.js","/assets/ReporterForm-DXvG2LQi.css","/assets/Row-CmFB7BbB.js","/assets/Row-CuBdcu5u.css","/assets/Seal--7AUQHIy.css","/assets/Seal-HU0KOOJR.js","/assets/SearchField-CuKhJbvh.css","/assets/SearchField-kZqzEOZ2.js","/assets/Sheet-C9dWF2w2.js","/assets/Sheet-Dm-do0dR.css","/assets/Speaker-BKrvt5xy.css","/assets/Speaker-oCzfvi-8.js","/assets/Switch-BAi8tDE6.css","/assets/Switch-DdSS6U3d.js","/assets/Today-D0tNzJAi.css","/assets/Today-DEhtMNck.js","/assets/Topic-CCAXa-9m.js","/assets/Topic-CwWdamyB.css","/assets/Unmerge-DAOQReHF.js","/assets/Volunteers-Hsqy5_Rs.css","/assets/Volunteers-gh7fKek7.js","/assets/Vote-CUA_rIf8.js","/assets/Vote-D0DUS9oc.css","/assets/Waiting-CxTD6VVA.css","/assets/Waiting-t1KNYL1A.js","/assets/WatchPage-CQz5YlKU.js","/assets/Watches-BTRWd9PE.css","/assets/Watches-d61QRdhj.js","/assets/actions-RQojaiiG.js","/assets/address-BEdJDLE3.js","/assets/ballots-B-yuUwZF.js","/assets/check-CKqmoKCA.js","/assets/choice-C_t83TOm.js","/assets/course-Dy2wjkY9.js","/assets/danger-BQDnf441.js","/assets/day-2N31Wuph.js","/assets/download-CFomkS7J.js","/assets/draft-PkA9-Z9t.js","/assets/dwellers-D6yPBRWa.js","/assets/en-C3CWTury.js","/assets/errand-D12KU3-u.js","/assets/index-BzPF9xZz.js","/assets/index-DPqYg-Bq.css","/assets/keptPictures-LZIowz0p.js","/assets/limits-LRMzIWPY.js","/assets/listings-C4_bMKmK.js","/assets/names-Bkux48Mn.js","/assets/open-C_2k2WfR.js","/assets/pageClass-qwcObpXy.js","/assets/photo-DOm2HHY_.js","/assets/place-Bag9wcoz.js","/assets/placeMap-xLV-g_Me.js","/assets/prefill-Dgpdh-p2.js","/assets/redaction-DqBPDUX4.js","/assets/rolldown-runtime-BLXQ4ufn.js","/assets/sha2-IfJuxgDz.js","/assets/step-CMKApwHo.js","/assets/steps-BlyCmCfe.js","/assets/stored-CK8kPWen.js","/assets/stored-ZEOR9JFo.js","/assets/time-B1YOzP-1.js","/assets/times-BTkRiBzC.js","/assets/title-Copx5nlo.js","/assets/words-11va0mXN.js","/assets/words-3X7gKQNv.js","/assets/words-BFqgLD78.js","/assets/words-COqonnr-.js","/assets/words-CVMSdqGD.js","/assets/words-CcvRwLlO.js","/assets/words-CzmGYgvq.js","/assets/words-D5xbiTkp.js","/assets/words-hqlgeYjN.js","/icon.svg","/manifest.webmanifest"]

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
