<script setup lang="ts">
import type { VoteView } from '../../api/types'
import QrCode from '../../ui/QrCode.vue'
import Issuer from '../print/Issuer.vue'

/** The end of a vote's posted sheet, kept on one page: its QR code, what is said about it, and the issuer. */
defineProps<{ vote: VoteView }>()
</script>

<template>
  <div class="sheet-foot">
    <QrCode :to="`/public/votes/${vote.vote_id}`" />
    <p><slot /></p>
    <Issuer :community="vote.community" />
  </div>
</template>

<style scoped>
.sheet-foot {
  display: grid;
  gap: 0 6mm;
  grid-template-columns: auto 1fr;
  margin-top: 4mm;
  break-inside: avoid;
}
svg {
  width: 36mm;
  height: 36mm;
  grid-row: span 2;
}
</style>
