<script setup lang="ts">
import { useQuery } from '../../api/query'
import { joinParts } from '../../care/updates/updates'
import { t } from '../../care/updates/words'

/** Links to the updates that grid workers have handed in, and says how many wait. */
const count = useQuery(() => '/register-updates/count', { canWait: true }).data
</script>

<template>
  <a class="button" href="/desk/updates">
    {{ joinParts(t.title, !!count?.waiting && t.waiting(count.waiting), !!count?.late && t.late) }}
  </a>
</template>
