<script setup lang="ts">
import { account, hasRole } from '../../session/session'
import Frame from '../Frame.vue'
import Allowances from './Allowances.vue'
import Composer from './Composer.vue'
import { t } from './words'

// The announcements of the district, or of the user's community.
</script>

<template>
  <Frame :title="t.title">
    <Composer v-if="hasRole('dispatcher')"><Allowances /></Composer>
    <Composer v-else :community="account!.community!" />
  </Frame>
</template>
