<script setup lang="ts">
import type { PhoneHolderView } from '../../api/types'
import { localized } from '../../words/words'
import { t } from './words'

/** A link to somebody's page in the register. */
defineProps<{ person: PhoneHolderView }>()
</script>

<template>
  <p>
    <a :href="`/people#${person.person_id}`">
      {{ person.name }} · {{ person.home ? localized(person.home) : t.elsewhere }}
    </a>
  </p>
</template>
